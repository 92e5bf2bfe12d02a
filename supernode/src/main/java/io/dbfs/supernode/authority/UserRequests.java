package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.BearerToken;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.SecretBox;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.AddUserCommand;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.ChangeUserTokensCommand;
import io.dbfs.proto.CreateUserTokenReply;
import io.dbfs.proto.CreateUserTokenRequest;
import io.dbfs.proto.ListUsersReply;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.RemoveUserCommand;
import io.dbfs.proto.S3KeyInfo;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserTokenInfo;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Adds, removes and lists users of the file services, and creates their tokens. Invalid requests fail with EINVAL.
 * Thread-safe.
 */
final class UserRequests {
    /** A user with all its groups and tokens has some 5 KiB. */
    private static final int PAGE = 500;

    private static final int GROUPS_MAX = 256;
    /** The ID that means "unchanged" to chown(2). */
    private static final int NO_ID = -1;

    private static final long DEFAULT_LIFETIME_SECONDS = Duration.ofDays(90).toSeconds();

    private final SystemAuthority authority;
    private final Predicate<SecurityReader> isEncrypted;

    UserRequests(SystemAuthority authority, Predicate<SecurityReader> isEncrypted) {
        this.authority = authority;
        this.isEncrypted = isEncrypted;
    }

    /** Adds a user, or changes one; EEXIST, EUSERS. */
    CompletableFuture<SecurityOutcome> add(AddUserRequest request) {
        UserInfo user = request.getUser();
        RequestChecks.requireName(user.getName());
        RequestChecks.require(
                user.getUid() != NO_ID
                        && user.getGid() != NO_ID
                        && !user.getGroupsList().contains(NO_ID),
                "an id of 4294967295",
                "ids up to 4294967294");
        RequestChecks.require(
                user.getGroupsCount() <= GROUPS_MAX, user.getGroupsCount() + " groups", "at most " + GROUPS_MAX);
        UserInfo added = UserInfo.newBuilder()
                .setName(user.getName())
                .setUid(user.getUid())
                .setGid(user.getGid())
                .addAllGroups(user.getGroupsList())
                .setCreated(authority.now())
                .build();
        return authority.apply(SecurityCommand.newBuilder()
                .setAddUser(AddUserCommand.newBuilder().setUser(added).setReplace(request.getReplace())));
    }

    /** Removes a user with its tokens; ENOENT. */
    CompletableFuture<SecurityOutcome> remove(String name) {
        RequestChecks.requireName(name);
        return authority.apply(SecurityCommand.newBuilder()
                .setRemoveUser(RemoveUserCommand.newBuilder().setName(name)));
    }

    /** One page of the users; none if the caller has them all. */
    CompletableFuture<ListUsersReply> list(ListUsersRequest request) {
        return authority.read(security -> {
            authority.require(security);
            return page(security, request);
        });
    }

    private ListUsersReply page(SecurityReader security, ListUsersRequest request) {
        // Version 0 is reserved for callers that have no list yet.
        long version = security.userList().getVersion() + 1;
        ListUsersReply.Builder page =
                ListUsersReply.newBuilder().setVersion(version).setEncryptedAtRest(isEncrypted.test(security));
        if (request.getKnownVersion() == version) {
            return page.build();
        }
        List<UserInfo> users = security.usersAfter(request.getAfter(), PAGE);
        if (users.size() == PAGE) {
            page.setNext(users.get(PAGE - 1).getNameBytes());
        }
        for (UserInfo user : users) {
            page.addUsersBuilder().mergeFrom(user).getS3KeysBuilderList().forEach(S3KeyInfo.Builder::clearSealedSecret);
        }
        return page.build();
    }

    /** Makes a token; ENOENT, EUSERS. */
    CompletableFuture<CreateUserTokenReply> createToken(CreateUserTokenRequest request) {
        RequestChecks.requireName(request.getName());
        long lifetime = RequestChecks.lifetime(request.getLifetimeSeconds(), DEFAULT_LIFETIME_SECONDS);
        String secret = HexFormat.of().formatHex(SecretBox.random(JoinToken.SECRET_BYTES));
        return authority.authorities().thenCompose(authorities -> {
            String hash = HexFormat.of()
                    .formatHex(authorities.getAuthorities(0).getKeyHash().toByteArray());
            String text = new BearerToken(hash, secret).text();
            UserTokenInfo info = UserTokenInfo.newBuilder()
                    .setHash(ByteString.copyFrom(BearerToken.hash(text)))
                    .setCreated(authority.now())
                    .setExpires(authority.now() + lifetime)
                    .build();
            ChangeUserTokensCommand command = ChangeUserTokensCommand.newBuilder()
                    .setName(request.getName())
                    .setAdd(info)
                    .build();
            return authority
                    .apply(SecurityCommand.newBuilder().setChangeUserTokens(command))
                    .thenApply(added -> CreateUserTokenReply.newBuilder()
                            .setToken(text)
                            .setInfo(info)
                            .build());
        });
    }

    /** Revokes a token; fails with ENOENT if it does not exist. */
    CompletableFuture<SecurityOutcome> revokeToken(String name, String id) {
        RequestChecks.requireName(name);
        return authority.apply(SecurityCommand.newBuilder()
                .setChangeUserTokens(
                        ChangeUserTokensCommand.newBuilder().setName(name).setRemove(RequestChecks.tokenId(id))));
    }
}
