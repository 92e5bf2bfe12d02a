package io.dbfs.names.system;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.AddUserCommand;
import io.dbfs.proto.ChangeS3KeysCommand;
import io.dbfs.proto.ChangeUserTokensCommand;
import io.dbfs.proto.S3KeyInfo;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserListRecord;
import io.dbfs.proto.UserTokenInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The users of the file services, with their tokens and S3 keys. */
final class UserAccounts {
    /** Every gateway keeps them all. */
    private static final int USERS_MAX = 10_000;

    private static final int TOKENS_MAX = 100;
    private static final int S3_KEYS_MAX = 10;

    private UserAccounts() {}

    static void add(Transaction state, AddUserCommand command) {
        Authorities.require(state);
        UserInfo added = command.getUser();
        ByteString key = added.getNameBytes();
        Optional<UserInfo> before = SecurityTables.USERS.get(state, key);
        if (before.isEmpty()) {
            int users = new NamesReader(state).security().userList().getUsers();
            if (users >= USERS_MAX) {
                throw new FsException(Errno.EUSERS, users + " users (expected: fewer than " + USERS_MAX + ")");
            }
            SecurityTables.USERS.put(state, key, added);
            changeList(state, 1);
            return;
        }
        UserInfo present = before.get();
        UserInfo after = added.toBuilder()
                .setCreated(present.getCreated())
                .clearTokens()
                .addAllTokens(present.getTokensList())
                .addAllS3Keys(present.getS3KeysList())
                .build();
        if (after.equals(present)) {
            return;
        }
        if (!command.getReplace()) {
            throw new FsException(
                    Errno.EEXIST,
                    "user " + added.getName() + " has other ids: uid " + Integer.toUnsignedString(present.getUid())
                            + ", gid " + Integer.toUnsignedString(present.getGid()) + " (to change them: --replace)");
        }
        SecurityTables.USERS.put(state, key, after);
        changeList(state, 0);
    }

    static void remove(Transaction state, String name) {
        SecurityTables.USERS.delete(state, require(state, name).getNameBytes());
        changeList(state, -1);
    }

    private static UserInfo require(Transaction state, String name) {
        Authorities.require(state);
        return SecurityTables.USERS
                .get(state, ByteString.copyFromUtf8(name))
                .orElseThrow(() -> new FsException(Errno.ENOENT, "there is no user " + name));
    }

    static void changeTokens(Transaction state, ChangeUserTokensCommand command) {
        UserInfo user = require(state, command.getName());
        long now = SecurityCommands.now(state);
        List<UserTokenInfo> tokens = new ArrayList<>(user.getTokensList());
        // A clock that is ahead must not delete valid tokens, so expired ones stay while there is room.
        if (!Retention.applies(state.at()) || tokens.size() >= TOKENS_MAX) {
            tokens.removeIf(token -> token.getExpires() <= now);
        }
        if (command.hasAdd()) {
            if (tokens.size() >= TOKENS_MAX) {
                throw new FsException(
                        Errno.EUSERS,
                        "user " + user.getName() + " has " + tokens.size() + " tokens (expected: fewer than "
                                + TOKENS_MAX + "; revoke some)");
            }
            tokens.add(command.getAdd());
        } else if (!tokens.removeIf(token -> SecurityTables.tokenId(token.getHash()) == command.getRemove())) {
            throw new FsException(Errno.ENOENT, "user " + user.getName() + " has no such token");
        }
        SecurityTables.USERS.put(
                state,
                user.getNameBytes(),
                user.toBuilder().clearTokens().addAllTokens(tokens).build());
        changeList(state, 0);
    }

    static void changeS3Keys(Transaction state, ChangeS3KeysCommand command) {
        UserInfo user = require(state, command.getName());
        List<S3KeyInfo> keys = new ArrayList<>(user.getS3KeysList());
        if (command.hasAdd()) {
            if (keys.size() >= S3_KEYS_MAX) {
                throw new FsException(
                        Errno.EUSERS,
                        "user " + user.getName() + " has " + keys.size() + " S3 keys, which is the limit; revoke one");
            }
            keys.add(command.getAdd());
        } else if (!keys.removeIf(key -> key.getId().equals(command.getRemove()))) {
            throw new FsException(Errno.ENOENT, "user " + user.getName() + " has no such S3 key");
        }
        SecurityTables.USERS.put(
                state,
                user.getNameBytes(),
                user.toBuilder().clearS3Keys().addAllS3Keys(keys).build());
        changeList(state, 0);
    }

    /** Signals to gateways that they must reload the list. */
    private static void changeList(Transaction state, int added) {
        UserListRecord before = new NamesReader(state).security().userList();
        SecurityTables.USER_LIST.put(
                state,
                before.toBuilder()
                        .setVersion(before.getVersion() + 1)
                        .setUsers(before.getUsers() + added)
                        .build());
    }
}
