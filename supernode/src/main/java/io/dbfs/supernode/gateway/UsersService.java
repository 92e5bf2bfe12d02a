package io.dbfs.supernode.gateway;

import io.dbfs.proto.AddUserReply;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CreateUserTokenReply;
import io.dbfs.proto.CreateUserTokenRequest;
import io.dbfs.proto.ListUsersReply;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.RemoveUserReply;
import io.dbfs.proto.RemoveUserRequest;
import io.dbfs.proto.RevokeUserTokenReply;
import io.dbfs.proto.RevokeUserTokenRequest;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.rpc.audit.AuditLog;
import io.dbfs.supernode.authority.SystemAuthority;
import io.dbfs.supernode.authority.UserRequests;
import io.dbfs.supernode.replica.Namespace;
import io.grpc.stub.StreamObserver;

/** Serves the users of the file services over gRPC, and writes the audit log. Who may call what is decided before. No method blocks. */
public final class UsersService extends UsersGrpc.UsersImplBase {
    private final Namespace namespace;
    private final UserRequests users;
    private final AuditedReplies replies;

    public UsersService(Namespace namespace, SystemAuthority authority, AuditLog audit) {
        this.namespace = namespace;
        this.users = new UserRequests(authority);
        this.replies = new AuditedReplies(namespace, authority, audit);
    }

    @Override
    public void addUser(AddUserRequest request, StreamObserver<AddUserReply> client) {
        replies.answer(
                UsersGrpc.getAddUserMethod(),
                request,
                client,
                caller -> users.add(request).thenApply(added -> AddUserReply.getDefaultInstance()));
    }

    @Override
    public void removeUser(RemoveUserRequest request, StreamObserver<RemoveUserReply> client) {
        replies.answer(
                UsersGrpc.getRemoveUserMethod(),
                request,
                client,
                caller -> users.remove(request.getName()).thenApply(removed -> RemoveUserReply.getDefaultInstance()));
    }

    /** Not in the audit log: every gateway asks all the time. */
    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersReply> client) {
        namespace.replies().send("list users", users.list(request), ListUsersReply.getDefaultInstance(), client);
    }

    @Override
    public void createUserToken(CreateUserTokenRequest request, StreamObserver<CreateUserTokenReply> client) {
        replies.answer(UsersGrpc.getCreateUserTokenMethod(), request, client, caller -> users.createToken(request));
    }

    @Override
    public void revokeUserToken(RevokeUserTokenRequest request, StreamObserver<RevokeUserTokenReply> client) {
        replies.answer(
                UsersGrpc.getRevokeUserTokenMethod(),
                request,
                client,
                caller -> users.revokeToken(request.getName(), request.getId())
                        .thenApply(revoked -> RevokeUserTokenReply.getDefaultInstance()));
    }
}
