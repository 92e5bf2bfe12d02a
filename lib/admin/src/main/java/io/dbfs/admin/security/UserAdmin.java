package io.dbfs.admin.security;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CreateUserTokenReply;
import io.dbfs.proto.CreateUserTokenRequest;
import io.dbfs.proto.ListUsersReply;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.RemoveUserRequest;
import io.dbfs.proto.RevokeUserTokenRequest;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UsersGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Manages the users of gateways and their access tokens. */
public record UserAdmin(SystemAccess access) {
    /** Adds a user, or replaces one. */
    public void add(AddUserRequest request) {
        access.supernode(UsersGrpc.getAddUserMethod(), request);
    }

    /** Removes a user and all of the user's tokens. */
    public void remove(String name) {
        access.supernode(
                UsersGrpc.getRemoveUserMethod(),
                RemoveUserRequest.newBuilder()
                        .setName(UserViews.requireName(name))
                        .build());
    }

    /** All users, by name. */
    public List<UserViews.Account> list() {
        List<UserInfo> users = new ArrayList<>();
        ByteString after = ByteString.EMPTY;
        do {
            ListUsersReply page = access.supernode(
                    UsersGrpc.getListUsersMethod(),
                    ListUsersRequest.newBuilder().setAfter(after).build());
            users.addAll(page.getUsersList());
            after = page.getNext();
        } while (!after.isEmpty());
        return users.stream().map(UserViews.Account::of).toList();
    }

    /** Creates an access token. The result is the only place where its text appears. */
    public UserViews.Token createToken(String name, Duration lifetime) {
        CreateUserTokenReply reply = access.supernode(
                UsersGrpc.getCreateUserTokenMethod(),
                CreateUserTokenRequest.newBuilder()
                        .setName(UserViews.requireName(name))
                        .setLifetimeSeconds(lifetime.toSeconds())
                        .build());
        return UserViews.Token.of(reply.getToken(), reply.getInfo());
    }

    /** Revokes one token of a user. */
    public void revokeToken(String name, String id) {
        access.supernode(
                UsersGrpc.getRevokeUserTokenMethod(),
                RevokeUserTokenRequest.newBuilder()
                        .setName(UserViews.requireName(name))
                        .setId(id)
                        .build());
    }
}
