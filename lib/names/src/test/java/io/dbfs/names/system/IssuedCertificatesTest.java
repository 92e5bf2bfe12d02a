package io.dbfs.names.system;

import static io.dbfs.names.system.AuthorityFixture.Errnos.assertDone;
import static io.dbfs.names.system.AuthorityFixture.Errnos.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.AuthorityRecord;
import io.dbfs.proto.CertifyJoinerCommand;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityRecord;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Renewal, revocation and the change of authorities. */
class IssuedCertificatesTest {
    private final AuthorityFixture authority = new AuthorityFixture();

    @BeforeEach
    void join() {
        assertRefused(Errno.EOPNOTSUPP, authority.addToken("secret", "", 1));
        assertDone(authority.addAuthority("ca", ""));
        assertDone(authority.addToken("secret", "", 1));
        assertEquals(1, assertDone(authority.join("secret", "key", "node", "a")));
    }

    @AfterEach
    void close() {
        authority.close();
    }

    private SecurityRecord record() {
        return authority.read(SecurityReader::authorities).orElseThrow();
    }

    @Test
    void aRenewalLeavesTheEarlierCertificateValid() {
        assertEquals(2, assertDone(authority.renew("node", "a", "new key")));
        assertEquals(List.of(), authority.read(SecurityReader::revokedSerials));
        assertEquals(2, authority.read(names -> names.certificates("node", "a")).size());
    }

    @Test
    void aRenewalWithTheSameKeyIsARetryForAnHour() {
        assertEquals(2, assertDone(authority.renew("node", "a", "new key")));
        authority.pass(3599);
        assertEquals(2, assertDone(authority.renew("node", "a", "new key")));
        authority.pass(1);
        assertEquals(3, assertDone(authority.renew("node", "a", "new key")));
    }

    @Test
    void onlyTheNewestKeyRenewsAfterExpiry() {
        assertRefused(Errno.EACCES, authority.renew("node", "b", "key"));
        assertRefused(Errno.EACCES, authority.renew("mount", "a", "key"));
        assertDone(authority.renew("node", "a", "new key"));
        authority.pass(2 * AuthorityFixture.LIFETIME);
        authority.removeExpired("secret", "node/a");

        assertEquals(1, authority.read(names -> names.certificates("node", "a")).size());
        assertRefused(Errno.EACCES, authority.renew("node", "a", "key"));
        assertEquals(3, assertDone(authority.renew("node", "a", "new key")));
    }

    @Test
    void anExpiredMemberKeepsItsNameUntilItIsRevoked() {
        authority.pass(2 * AuthorityFixture.LIFETIME);
        authority.removeExpired("secret", "node/a");
        assertDone(authority.addToken("later", "", 2));
        assertRefused(Errno.EEXIST, authority.join("later", "other key", "node", "a"));

        assertEquals(List.of(1L), authority.revoke("node", "a").getRevokedSerialsList());

        assertRefused(Errno.EACCES, authority.renew("node", "a", "key"));
        assertDone(authority.join("later", "other key", "node", "a"));
    }

    @Test
    void aClockThatWasAheadHasDeletedNoTokenAndNoRevocation() {
        assertDone(authority.addToken("unused", "", 1));
        assertDone(authority.revoke("node", "a"));
        assertDone(authority.addAuthority("new ca", "ca"));

        authority.jump(10 * AuthorityFixture.LIFETIME);
        authority.removeExpired("unused", "node/a");
        authority.jump(-10 * AuthorityFixture.LIFETIME);

        assertEquals(List.of(1L), authority.read(SecurityReader::revokedSerials));
        assertEquals(2, record().getAuthoritiesCount());
        assertDone(authority.join("unused", "other key", "node", "b"));
    }

    @Test
    void whatWasCreatedWhileTheClockWasAheadDoesNotLast() {
        authority.jump(10 * AuthorityFixture.LIFETIME);
        assertDone(authority.addToken("early", "", 1));
        assertEquals(2, assertDone(authority.renew("node", "a", "key")));
        authority.jump(-10 * AuthorityFixture.LIFETIME);

        assertEquals(3, assertDone(authority.renew("node", "a", "key")), "not a retry of the future certificate");
        authority.pass(3600);
        assertRefused(Errno.EACCES, authority.join("early", "other key", "node", "b"));
    }

    /** A stolen certificate may have been renewed by the thief. */
    @Test
    void aRevocationHitsAllCertificatesOfTheIdentityAndTheirKeysForEver() {
        assertDone(authority.renew("node", "a", "thief's key"));
        long version = record().getTrustVersion();
        assertEquals(List.of(1L, 2L), authority.revoke("node", "a").getRevokedSerialsList());
        assertEquals(List.of(1L, 2L), authority.read(SecurityReader::revokedSerials));
        assertNotEquals(version, record().getTrustVersion());
        assertRefused(Errno.EACCES, authority.renew("node", "a", "thief's key"));
        assertRefused(Errno.EACCES, authority.join("secret", "key", "node", "a"));
        assertRefused(Errno.ENOENT, authority.revoke("node", "a"));
    }

    @Test
    void aRevokedKeyIsDistinguishedFromAnInvalidToken() {
        assertDone(authority.revoke("node", "a"));
        Refusal revoked = authority.join("secret", "key", "node", "a").getRefusal();
        assertTrue(revoked.getRevokedKey(), revoked::toString);
        // Hosts of earlier releases match this text.
        assertTrue(revoked.getMessage().endsWith("was revoked (expected: a new key)"), revoked::toString);
        assertFalse(authority.join("unknown", "key", "node", "a").getRefusal().getRevokedKey());
    }

    @Test
    void whatHasExpiredIsForgotten() {
        assertDone(authority.revoke("node", "a"));
        authority.removeExpired("secret", "node/a");
        assertEquals(List.of(1L), authority.read(SecurityReader::revokedSerials), "not expired yet");
        authority.pass(AuthorityFixture.LIFETIME);
        authority.removeExpired("secret", "node/a");
        assertEquals(List.of(), authority.read(SecurityReader::revokedSerials));
        assertEquals(List.of(), authority.read(names -> names.certificates("node", "a")));
    }

    @Test
    void whoRenewsAllTheTimeIsStopped() {
        for (int i = 2; i <= 100; i++) {
            assertDone(authority.renew("node", "a", "key " + i));
        }
        assertRefused(Errno.EBUSY, authority.renew("node", "a", "one more"));
    }

    @Test
    void aNewAuthorityIssuesAndTheEarlierOneIsTrustedUntilItsCertificatesHaveExpired() {
        assertDone(authority.addAuthority("new ca", "ca"));
        assertDone(authority.addAuthority("new ca", "ca"));
        assertEquals(
                List.of(AuthorityFixture.hash("new ca"), AuthorityFixture.hash("ca")),
                record().getAuthoritiesList().stream()
                        .map(AuthorityRecord::getKeyHash)
                        .toList());
        assertEquals(2, assertDone(authority.renew("node", "a", "key")), "no retry: the first is the old authority's");
        assertEquals(
                authority.now() + AuthorityFixture.LIFETIME,
                record().getAuthorities(1).getTrustedUntil());
        authority.pass(AuthorityFixture.LIFETIME);
        authority.removeExpired("secret", "node/a");
        assertEquals(2, record().getAuthoritiesCount(), "absent hosts need its cross-certificate");
    }

    @Test
    void ofTwoNewAuthoritiesAtOnceTheSecondIsRefused() {
        assertDone(authority.addAuthority("one", "ca"));
        assertRefused(Errno.EBUSY, authority.addAuthority("two", "ca"));
        for (int i = 2; i < 8; i++) {
            assertDone(authority.addAuthority("ca " + i, i == 2 ? "one" : "ca " + (i - 1)));
        }
        assertRefused(Errno.EBUSY, authority.addAuthority("one more", "ca 7"));
        authority.jump(AuthorityFixture.LIFETIME);
        assertDone(authority.addAuthority("one more", "ca 7"));
        assertEquals(8, record().getAuthoritiesCount());
    }

    @Test
    void aTemporaryCertificateIsForgottenWhenItHasExpired() {
        assertDone(authority.addToken("session", "", 1));
        assertDone(authority.apply(SecurityCommand.newBuilder()
                .setCertifyJoiner(CertifyJoinerCommand.newBuilder()
                        .setSecretHash(AuthorityFixture.hash("session"))
                        .setKeyHash(AuthorityFixture.hash("key"))
                        .setRole("node")
                        .setName("b")
                        .setTemporary(true)
                        .setExpires(authority.now() + 100))));
        authority.removeExpired("session", "node/b");
        assertEquals(1, authority.read(names -> names.certificates("node", "b")).size());
        authority.pass(101);
        authority.removeExpired("session", "node/b");
        assertEquals(List.of(), authority.read(names -> names.certificates("node", "b")));
    }
}
