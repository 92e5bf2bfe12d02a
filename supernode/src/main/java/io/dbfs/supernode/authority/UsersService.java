package io.dbfs.supernode.authority;

import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.AddUserReply;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CertifyS3EndpointReply;
import io.dbfs.proto.CertifyS3EndpointRequest;
import io.dbfs.proto.CreateS3KeyReply;
import io.dbfs.proto.CreateS3KeyRequest;
import io.dbfs.proto.CreateUserTokenReply;
import io.dbfs.proto.CreateUserTokenRequest;
import io.dbfs.proto.GetS3SecretReply;
import io.dbfs.proto.GetS3SecretRequest;
import io.dbfs.proto.ListUsersReply;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.RemoveUserReply;
import io.dbfs.proto.RemoveUserRequest;
import io.dbfs.proto.RevokeS3KeyReply;
import io.dbfs.proto.RevokeS3KeyRequest;
import io.dbfs.proto.RevokeUserTokenReply;
import io.dbfs.proto.RevokeUserTokenRequest;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.support.audit.AuditLog;
import io.grpc.stub.StreamObserver;
import java.util.function.Predicate;

/**
 * Serves the users of the file services over gRPC and writes the audit log. Calls are authorized before they arrive
 * here. No method blocks.
 */
public final class UsersService extends UsersGrpc.UsersImplBase {
    private final SupernodeState state;
    private final UserRequests users;
    private final S3Requests s3;
    private final AuditedReplies replies;

    public UsersService(
            SupernodeState state,
            SystemAuthority authority,
            AuthorityKeys keys,
            AuditLog audit,
            Predicate<SecurityReader> isEncrypted) {
        this.state = state;
        this.users = new UserRequests(authority, isEncrypted);
        this.s3 = new S3Requests(authority, keys);
        this.replies = new AuditedReplies(state, authority, audit);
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
        state.replies().send("list users", users.list(request), ListUsersReply.getDefaultInstance(), client);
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

    @Override
    public void createS3Key(CreateS3KeyRequest request, StreamObserver<CreateS3KeyReply> client) {
        replies.answer(UsersGrpc.getCreateS3KeyMethod(), request, client, caller -> s3.createKey(request.getName()));
    }

    @Override
    public void revokeS3Key(RevokeS3KeyRequest request, StreamObserver<RevokeS3KeyReply> client) {
        replies.answer(
                UsersGrpc.getRevokeS3KeyMethod(),
                request,
                client,
                caller -> s3.revokeKey(request.getName(), request.getId())
                        .thenApply(revoked -> RevokeS3KeyReply.getDefaultInstance()));
    }

    @Override
    public void getS3Secret(GetS3SecretRequest request, StreamObserver<GetS3SecretReply> client) {
        replies.answer(
                UsersGrpc.getGetS3SecretMethod(),
                request,
                client,
                caller -> s3.secret(request.getName(), request.getId())
                        .thenApply(secret ->
                                GetS3SecretReply.newBuilder().setSecret(secret).build()));
    }

    @Override
    public void certifyS3Endpoint(CertifyS3EndpointRequest request, StreamObserver<CertifyS3EndpointReply> client) {
        replies.answer(
                UsersGrpc.getCertifyS3EndpointMethod(),
                request,
                client,
                caller -> s3.certify(request)
                        .thenApply(chain -> CertifyS3EndpointReply.newBuilder()
                                .addAllChain(chain)
                                .build()));
    }
}
