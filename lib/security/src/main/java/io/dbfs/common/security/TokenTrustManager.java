package io.dbfs.common.security;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;

/** Trusts the servers of the system that a token is for: nobody else may learn its secret. */
final class TokenTrustManager extends PeerVerifier {
    private final String authority;
    private final Set<Role> servers;

    /**
     * @param authority hash of the authority's key, as the token has it
     * @param servers roles of those that the token is for
     */
    TokenTrustManager(String authority, Set<Role> servers) {
        this.authority = authority;
        this.servers = servers;
    }

    @Override
    void requireClient(List<X509Certificate> chain) throws CertificateException {
        throw new CertificateException("a token is for clients");
    }

    @Override
    void requireServer(List<X509Certificate> chain) throws CertificateException {
        TrustedPath.verify(chain, authority);
        if (!servers.contains(identityOf(chain).role())) {
            throw new CertificateException(identityOf(chain) + " is not a valid server for this token");
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
