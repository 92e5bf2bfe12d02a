package io.dbfs.common.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Authenticates peers by their certificates alone. Addresses are ignored, because a certificate states only an
 * identity. Thread-safe.
 */
abstract class PeerVerifier extends X509ExtendedTrustManager {
    /** Fails unless this server may serve a client with such a chain. */
    abstract void requireClient(List<X509Certificate> chain) throws CertificateException;

    /** Fails unless this client may use a server with such a chain. */
    abstract void requireServer(List<X509Certificate> chain) throws CertificateException;

    /** The holder of a chain. */
    static PeerIdentity identityOf(List<X509Certificate> chain) throws CertificateException {
        if (chain.isEmpty()) {
            throw new CertificateException("no certificate");
        }
        return Certificates.identity(chain.get(0))
                .orElseThrow(() -> new CertificateException("a certificate without a DBFS identity"));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        requireClient(List.of(chain));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        requireClient(List.of(chain));
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        requireClient(List.of(chain));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        requireServer(List.of(chain));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        requireServer(List.of(chain));
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        requireServer(List.of(chain));
    }
}
