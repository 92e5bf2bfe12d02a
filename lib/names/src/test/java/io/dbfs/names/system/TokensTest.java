package io.dbfs.names.system;

import static io.dbfs.names.system.AuthorityFixture.Errnos.assertDone;
import static io.dbfs.names.system.AuthorityFixture.Errnos.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.dbfs.common.Errno;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.RemoveTokenCommand;
import io.dbfs.proto.SecurityCommand;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who may join with which token. */
class TokensTest {
    private final AuthorityFixture authority = new AuthorityFixture();

    @BeforeEach
    void found() {
        assertDone(authority.addAuthority("ca", ""));
    }

    @AfterEach
    void close() {
        authority.close();
    }

    @Test
    void aTokenForOneIsUsedUpByTheFirstKey() {
        authority.addToken("secret", "", 1);
        assertDone(authority.join("secret", "key a", "node", "a"));
        assertRefused(Errno.EACCES, authority.join("secret", "key b", "node", "b"));
        assertEquals(1, authority.read(SecurityReader::tokens).get(0).getUsed());
    }

    @Test
    void aRetryGetsItsCertificateAgainAndTakesNoFurtherUse() {
        authority.addToken("secret", "", 2);
        long first = assertDone(authority.join("secret", "key a", "node", "a"));
        authority.pass(60);
        assertEquals(first, assertDone(authority.join("secret", "key a", "node", "a")));
        assertDone(authority.join("secret", "key b", "node", "b"));
        assertRefused(Errno.EACCES, authority.join("secret", "key c", "node", "c"));
    }

    @Test
    void oneUseGivesOneNameInEachRole() {
        authority.addToken("secret", "", 1);
        long node = assertDone(authority.join("secret", "key a", "node", "a"));
        assertNotEquals(node, assertDone(authority.join("secret", "key a", "mount", "a")));
        assertRefused(Errno.EACCES, authority.join("secret", "key a", "node", "another"));
        assertRefused(Errno.EACCES, authority.join("secret", "key a", "admin", "a"));
    }

    @Test
    void aTokenCanPrescribeTheName() {
        authority.addToken("secret", "a", 1);
        assertRefused(Errno.EACCES, authority.join("secret", "key", "node", "b"));
        assertEquals(
                "a",
                authority.join("secret", "key", "node", "").getCertificate().getName());
    }

    @Test
    void withoutAPrescribedNameTheJoinerGivesOne() {
        authority.addToken("secret", "", 1);
        assertRefused(Errno.EINVAL, authority.join("secret", "key", "node", ""));
        assertDone(authority.join("secret", "key", "node", "a"));
    }

    @Test
    void anExpiredTokenIsOfNoUse() {
        authority.addToken("secret", "", 2);
        assertDone(authority.join("secret", "key", "node", "a"));
        authority.pass(3600);
        assertRefused(Errno.EACCES, authority.join("secret", "key", "node", "a"));
        authority.removeExpired("secret", "node/a");
        assertEquals(0, authority.read(SecurityReader::tokens).size());
        assertDone(authority.renew("node", "a", "key"));
    }

    @Test
    void aRevokedTokenIsOfNoUse() {
        authority.addToken("secret", "", 1);
        SecurityCommand.Builder revocation = SecurityCommand.newBuilder()
                .setRemoveToken(
                        RemoveTokenCommand.newBuilder().setId(SecurityTables.tokenId(AuthorityFixture.hash("secret"))));
        assertDone(authority.apply(revocation));
        assertRefused(Errno.EACCES, authority.join("secret", "key", "node", "a"));
        assertRefused(Errno.ENOENT, authority.apply(revocation));
    }

    /** A token that was stolen must not take over a node that runs. */
    @Test
    void aNameStaysWithItsOwnerUntilItIsRevoked() {
        authority.addToken("first", "", 1);
        authority.addToken("second", "", 1);
        assertDone(authority.join("first", "key a", "node", "a"));
        assertRefused(Errno.EEXIST, authority.join("second", "thief's key", "node", "a"));
        assertEquals(
                0,
                authority.read(SecurityReader::tokens).stream()
                        .filter(token -> token.getSecretHash().equals(AuthorityFixture.hash("second")))
                        .mapToInt(token -> token.getUsed())
                        .sum(),
                "uses taken by the refused join");
        assertDone(authority.revoke("node", "a"));
        assertDone(authority.join("second", "new key", "node", "a"));
        authority.pass(AuthorityFixture.LIFETIME);
        authority.addToken("third", "", 1);
        assertRefused(Errno.EEXIST, authority.join("third", "newest key", "node", "a"));
    }

    @Test
    void theOwnerOfANameCanJoinAgainWithAnotherToken() {
        authority.addToken("first", "", 1);
        authority.addToken("second", "", 1);
        assertDone(authority.join("first", "key a", "node", "a"));
        assertDone(authority.join("second", "key a", "node", "a"));
    }
}
