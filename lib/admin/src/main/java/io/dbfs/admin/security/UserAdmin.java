package io.dbfs.admin.security;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.GatewayName;
import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.Pem;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CreateS3KeyReply;
import io.dbfs.proto.CreateS3KeyRequest;
import io.dbfs.proto.CreateUserTokenReply;
import io.dbfs.proto.CreateUserTokenRequest;
import io.dbfs.proto.GetTrustRequest;
import io.dbfs.proto.ListUsersReply;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.RemoveUserRequest;
import io.dbfs.proto.RevokeS3KeyRequest;
import io.dbfs.proto.RevokeUserTokenRequest;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.Trust;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UsersGrpc;
import java.io.IOException;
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

    /** Creates an S3 key. The result is the only place where its secret appears. */
    public UserViews.NewS3Key createS3Key(String name) {
        // The key comes last, so that no failure can lose its secret.
        List<String> endpoints = access.statusFromLeader().getMountsList().stream()
                .flatMap(mount -> GatewayName.fromMountPoint(mount.getMountPoint()).stream())
                .flatMap(gateway -> gateway.s3Url().stream())
                .distinct()
                .sorted()
                .toList();
        String authorities = authorities();
        CreateS3KeyReply reply = access.supernode(
                UsersGrpc.getCreateS3KeyMethod(),
                CreateS3KeyRequest.newBuilder()
                        .setName(UserViews.requireName(name))
                        .build());
        return new UserViews.NewS3Key(name, reply.getInfo().getId(), reply.getSecret(), endpoints, authorities);
    }

    /** Returns the certificates that S3 clients have to trust, in PEM. */
    public String authorities() {
        Trust trust = access.supernode(SecurityGrpc.getGetTrustMethod(), GetTrustRequest.getDefaultInstance())
                .getTrust();
        try {
            return Pem.of(Certificates.decode(trust.getAuthoritiesList()));
        } catch (IOException e) {
            throw CommandFailure.failed("the supernode has sent " + e.getMessage());
        }
    }

    /** Revokes one S3 key of a user. */
    public void revokeS3Key(String name, String id) {
        access.supernode(
                UsersGrpc.getRevokeS3KeyMethod(),
                RevokeS3KeyRequest.newBuilder()
                        .setName(UserViews.requireName(name))
                        .setId(id)
                        .build());
    }
}
