package io.dbfs.test.harness;

import io.dbfs.common.security.Credentials;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Reads the metrics endpoints of a system with TLS. */
public final class MetricsClient {
    private final SSLContext tls;

    public MetricsClient(Credentials credentials) throws IOException, GeneralSecurityException {
        tls = clientContext(credentials);
    }

    private static SSLContext clientContext(Credentials credentials) throws IOException, GeneralSecurityException {
        char[] noPassword = {};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "client", credentials.key(), noPassword, credentials.chain().toArray(X509Certificate[]::new));
        store.setCertificateEntry("ca", credentials.authorities().get(0));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, noPassword);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    public String fetch(String address) throws IOException {
        HttpsURLConnection connection = (HttpsURLConnection)
                URI.create("https://" + address + "/metrics").toURL().openConnection();
        connection.setSSLSocketFactory(tls.getSocketFactory());
        // The context verifies that the certificate belongs to the system. Certificates name members, not addresses.
        connection.setHostnameVerifier((host, session) -> host.equals("127.0.0.1"));
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            connection.disconnect();
        }
    }
}
