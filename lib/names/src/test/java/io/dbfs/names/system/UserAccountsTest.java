package io.dbfs.names.system;

import static io.dbfs.names.system.AuthorityFixture.Errnos.assertDone;
import static io.dbfs.names.system.AuthorityFixture.Errnos.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.AddUserCommand;
import io.dbfs.proto.ChangeUserTokensCommand;
import io.dbfs.proto.RemoveUserCommand;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserTokenInfo;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The list of users, and what changes it. */
class UserAccountsTest {
    private static final int TOKENS_MAX = 100;

    private final AuthorityFixture authority = new AuthorityFixture();

    @BeforeEach
    void found() {
        assertDone(authority.addAuthority("ca", ""));
    }

    @AfterEach
    void close() {
        authority.close();
    }

    private SecurityOutcome add(String name, int uid, boolean replace) {
        return authority.apply(SecurityCommand.newBuilder()
                .setAddUser(AddUserCommand.newBuilder()
                        .setUser(UserInfo.newBuilder()
                                .setName(name)
                                .setUid(uid)
                                .setGid(100)
                                .setCreated(authority.now()))
                        .setReplace(replace)));
    }

    private SecurityOutcome remove(String name) {
        return authority.apply(SecurityCommand.newBuilder()
                .setRemoveUser(RemoveUserCommand.newBuilder().setName(name)));
    }

    private SecurityOutcome addToken(String name, String token, long seconds) {
        return authority.apply(SecurityCommand.newBuilder()
                .setChangeUserTokens(ChangeUserTokensCommand.newBuilder()
                        .setName(name)
                        .setAdd(UserTokenInfo.newBuilder()
                                .setHash(AuthorityFixture.hash(token))
                                .setExpires(authority.now() + seconds))));
    }

    private SecurityOutcome revokeToken(String name, String token) {
        return authority.apply(SecurityCommand.newBuilder()
                .setChangeUserTokens(ChangeUserTokensCommand.newBuilder()
                        .setName(name)
                        .setRemove(SecurityTables.tokenId(AuthorityFixture.hash(token)))));
    }

    private List<UserInfo> users() {
        return authority.read(security -> security.usersAfter(ByteString.EMPTY, 1000));
    }

    private long version() {
        return authority.read(security -> security.userList().getVersion());
    }

    @Test
    void aUserIsAddedOnceAndItsIdsChangeOnDemandAlone() {
        assertDone(add("alice", 1000, false));
        assertDone(addToken("alice", "token-a", 60));
        long version = version();
        authority.pass(1);
        assertDone(add("alice", 1000, false));
        assertEquals(version, version());
        assertRefused(Errno.EEXIST, add("alice", 0, false));
        assertDone(add("alice", 1001, true));
        assertEquals(1001, users().get(0).getUid());
        assertEquals(1, users().get(0).getTokensCount());
        int count = authority.read(security -> security.userList().getUsers());
        assertEquals(1, count);
    }

    @Test
    void aRemovedUserLosesItsTokens() {
        add("alice", 1000, false);
        add("bob", 2000, false);
        addToken("alice", "token-a", 60);
        assertDone(remove("alice"));
        assertRefused(Errno.ENOENT, remove("alice"));
        assertRefused(Errno.ENOENT, addToken("alice", "token-b", 60));
        assertDone(add("alice", 1000, false));
        assertEquals(0, users().get(0).getTokensCount());
        assertEquals(
                List.of("bob"),
                authority.read(security -> security.usersAfter(ByteString.copyFromUtf8("alice"), 10)).stream()
                        .map(UserInfo::getName)
                        .toList());
    }

    @Test
    void tokensAreRevokedAndExpiredOnesMakeRoom() {
        add("alice", 1000, false);
        for (int i = 0; i < TOKENS_MAX; i++) {
            assertDone(addToken("alice", "token-" + i, i < 2 ? 60 : 600));
        }
        assertRefused(Errno.EUSERS, addToken("alice", "one too many", 60));
        authority.pass(61);
        assertDone(addToken("alice", "a new one", 60));
        assertEquals(TOKENS_MAX - 1, users().get(0).getTokensCount());
        assertDone(revokeToken("alice", "a new one"));
        assertRefused(Errno.ENOENT, revokeToken("alice", "a new one"));
    }

    @Test
    void aSystemWithoutSecurityHasNoUsers() {
        try (AuthorityFixture plain = new AuthorityFixture()) {
            assertRefused(
                    Errno.EOPNOTSUPP,
                    plain.apply(SecurityCommand.newBuilder()
                            .setAddUser(AddUserCommand.newBuilder()
                                    .setUser(UserInfo.newBuilder().setName("alice")))));
        }
    }
}
