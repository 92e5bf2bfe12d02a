package io.dbfs.common.security;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Verifies a certificate chain up to a trusted CA. After a rotation, the chain leads from the new CA to the previous
 * one, so peers that know only one of them can still verify it.
 */
public final class TrustedPath {
    /** Longer chains are refused: the system trusts 8 CAs at most. */
    private static final int LENGTH_MAX = 9;

    private TrustedPath() {}

    /**
     * Fails unless the chain's first certificate is valid now and certified by one of the CAs.
     *
     * @throws CertificateException if it is not; the message says why
     */
    public static void verify(List<X509Certificate> chain, Collection<X509Certificate> authorities)
            throws CertificateException {
        for (int length = 1; length <= Math.min(chain.size(), LENGTH_MAX); length++) {
            X509Certificate last = chain.get(length - 1);
            for (X509Certificate authority : authorities) {
                if (last.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
                    verify(chain.subList(0, length), authority);
                    return;
                }
            }
        }
        throw new CertificateException("the certificate was not issued by a CA of this system");
    }

    private static void verify(List<X509Certificate> path, X509Certificate authority) throws CertificateException {
        Instant now = InstantSource.system().instant();
        X509Certificate own = path.get(0);
        if (!Certificates.isValidAt(own, now)) {
            throw new CertificateException("the certificate of "
                    + Certificates.identity(own).map(PeerIdentity::toString).orElse("the peer") + " "
                    + Certificates.describeInvalidity(own, now) + ", and this host's clock shows "
                    + now.truncatedTo(ChronoUnit.SECONDS));
        }
        try {
            PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(authority, null)));
            // Revocations are stored in the system's state instead of published revocation lists.
            parameters.setRevocationEnabled(false);
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
        } catch (GeneralSecurityException e) {
            throw new CertificateException(e.getMessage(), e);
        }
    }

    /**
     * Finds the CA that a token names in the chain of a server, and verifies that it has certified the server.
     *
     * @param authority hash of its key, see {@link JoinToken#hashOf}
     * @throws CertificateException if the server is not of the token's system: it must not learn the secret
     */
    public static void verify(List<X509Certificate> chain, String authority) throws CertificateException {
        List<X509Certificate> named = chain.stream()
                .skip(1)
                .filter(certificate ->
                        JoinToken.hashOf(certificate.getPublicKey()).equals(authority))
                .toList();
        verify(chain, named);
    }
}
