package io.dbfs.common.security;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Trusts currently valid certificates from a CA of this system. Clients accept only server roles, so a stolen mount
 * certificate cannot impersonate a server.
 */
final class SystemTrustManager extends PeerVerifier {
    private static final Set<Role> SERVERS = Set.of(Role.SUPERNODE, Role.NODE, Role.GATEWAY);

    private final Supplier<Credentials> credentials;

    private final Set<Role> servers;

    SystemTrustManager(Supplier<Credentials> credentials) {
        this(credentials, SERVERS);
    }

    /** @param servers the roles that are accepted as servers */
    SystemTrustManager(Supplier<Credentials> credentials, Set<Role> servers) {
        this.credentials = credentials;
        this.servers = servers;
    }

    @Override
    void requireClient(List<X509Certificate> chain) throws CertificateException {
        Credentials own = credentials.get();
        PeerIdentity identity = identityOf(chain);
        if (!identity.system().equals(own.identity().system())) {
            throw new CertificateException(identity + " belongs to another system: " + identity.system());
        }
        TrustedPath.verify(chain, own.authorities());
        if (own.isRevoked(chain.get(0))) {
            throw new CertificateException("the certificate of " + identity + " is revoked");
        }
    }

    @Override
    void requireServer(List<X509Certificate> chain) throws CertificateException {
        requireClient(chain);
        PeerIdentity server = identityOf(chain);
        if (!servers.contains(server.role())) {
            throw new CertificateException(server + " is not allowed to act as a server");
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return credentials.get().authorities().toArray(X509Certificate[]::new);
    }
}
