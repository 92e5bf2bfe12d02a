package io.dbfs.cli.user;

import com.google.protobuf.ByteString;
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
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.ArrayList;
import java.util.List;

/** A system's users, for an administrator. */
public record UserCalls(GroupCalls supernode) {
    /** Returns the user as it was asked for. */
    public UserInfo add(AddUserRequest request) {
        AddUserReply unused = supernode.call(UsersGrpc.getAddUserMethod(), request);
        return request.getUser();
    }

    /** Returns the name. */
    public String remove(String name) {
        RemoveUserReply unused = supernode.call(
                UsersGrpc.getRemoveUserMethod(),
                RemoveUserRequest.newBuilder().setName(name).build());
        return name;
    }

    /** All users, by name. */
    List<UserInfo> list() {
        List<UserInfo> users = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            ListUsersReply page = supernode.call(
                    UsersGrpc.getListUsersMethod(),
                    ListUsersRequest.newBuilder().setAfter(after).build());
            users.addAll(page.getUsersList());
            after = page.getNext();
        } while (!after.isEmpty());
        return users;
    }

    /** Makes a token. */
    public CreateUserTokenReply createToken(CreateUserTokenRequest request) {
        return supernode.call(UsersGrpc.getCreateUserTokenMethod(), request);
    }

    /** Returns the token's id. */
    public String revokeToken(String name, String id) {
        RevokeUserTokenReply unused = supernode.call(
                UsersGrpc.getRevokeUserTokenMethod(),
                RevokeUserTokenRequest.newBuilder().setName(name).setId(id).build());
        return id;
    }
}
