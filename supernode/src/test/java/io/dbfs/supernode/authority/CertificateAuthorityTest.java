package io.dbfs.supernode.authority;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.Certificates;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TrustedPath;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Certificates are validated by the JDK, as peers do it. */
class CertificateAuthorityTest {
    private static final PeerIdentity NODE = new PeerIdentity("s-1", Role.NODE, "a");

    private final Instant now = Instant.now();
    private final CertificateAuthority authority = CertificateAuthority.create("s-1", now);
    private final KeyPair keys = Certificates.newKeys();

    private X509Certificate issue(CertificateAuthority issuer, Instant time) {
        return issuer.issue(keys.getPublic(), NODE, 17, time);
    }

    @Test
    void aCertificateSaysWhoItsHolderIs() throws CertificateException {
        X509Certificate node = issue(authority, now);
        TrustedPath.verify(List.of(node, authority.certificate()), List.of(authority.certificate()));
        TrustedPath.verify(List.of(node), List.of(authority.certificate()));
        assertEquals(
                List.of(List.of(6, "dbfs://s-1/node/a"), List.of(2, "gateway.dbfs")),
                List.copyOf(node.getSubjectAlternativeNames()),
                "types, URI and host name");
        assertEquals(17, node.getSerialNumber().longValueExact());
        assertEquals(
                List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2"), node.getExtendedKeyUsage(), "server and client");
        assertEquals(-1, node.getBasicConstraints(), "no authority itself");
        assertEquals(keys.getPublic(), node.getPublicKey());
        assertEquals("s-1", authority.system());
    }

    @Test
    void aCertificateIsValidAlsoByAClockThatIsSlow() {
        X509Certificate node = issue(authority, now);
        assertTrue(node.getNotBefore().toInstant().isBefore(now.minus(Duration.ofHours(23))));
        assertEquals(
                now.plus(CertificateAuthority.LIFETIME).getEpochSecond(),
                node.getNotAfter().toInstant().getEpochSecond());
    }

    @Test
    void aCertificateOfAnotherAuthorityOrTimeIsRefused() {
        CertificateAuthority other = CertificateAuthority.create("s-1", now);
        X509Certificate stranger = issue(other, now);
        assertRefused(stranger, other.certificate());
        assertRefused(issue(authority, now.minus(Duration.ofDays(91))), authority.certificate());
        assertRefused(issue(authority, now.plus(Duration.ofDays(2))), authority.certificate());
    }

    private void assertRefused(X509Certificate leaf, X509Certificate issuer) {
        assertThrows(
                CertificateException.class,
                () -> TrustedPath.verify(List.of(leaf, issuer), List.of(authority.certificate())));
    }

    /** A holder of a certificate must not make further ones. */
    @Test
    void aHolderCannotCertifyOthers() {
        CertificateAuthority node = new CertificateAuthority(issue(authority, now), keys.getPrivate());
        X509Certificate forged =
                node.issue(Certificates.newKeys().getPublic(), new PeerIdentity("s-1", Role.ADMIN, "a"), 1, now);
        assertRefused(forged, node.certificate());
    }

    @Test
    void afterARotationOldAndNewProcessesTrustEachOther() throws CertificateException {
        CertificateAuthority successor = CertificateAuthority.create("s-1", now);
        List<X509Certificate> chain =
                List.of(issue(successor, now), authority.certify(successor), authority.certificate());
        TrustedPath.verify(chain, List.of(authority.certificate()));
        TrustedPath.verify(chain, List.of(successor.certificate()));
        TrustedPath.verify(chain, List.of(successor.certificate(), authority.certificate()));
        TrustedPath.verify(chain, tokenOf(authority).authority());
        TrustedPath.verify(chain, tokenOf(successor).authority());
    }

    @Test
    void aJoinerRecognizesTheSystemOfItsToken() throws CertificateException {
        CertificateAuthority other = CertificateAuthority.create("s-1", now);
        TrustedPath.verify(
                List.of(issue(authority, now), authority.certificate()),
                tokenOf(authority).authority());
        // Somebody who has overheard the true authority's certificate.
        List<X509Certificate> forged = List.of(issue(other, now), authority.certificate());
        assertThrows(
                CertificateException.class,
                () -> TrustedPath.verify(forged, tokenOf(authority).authority()));
    }

    private static JoinToken tokenOf(CertificateAuthority named) {
        String hash = JoinToken.hashOf(named.certificate().getPublicKey());
        return new JoinToken(hash, Set.of(Role.NODE), "0".repeat(32), List.of("a:1"));
    }
}
