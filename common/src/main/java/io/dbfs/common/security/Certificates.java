package io.dbfs.common.security;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the identity in a certificate. */
public final class Certificates {
    /** Type of a URI among the subject alternative names (RFC 5280, 4.2.1.6). */
    private static final int URI_TYPE = 6;

    private Certificates() {}

    /** The holder; empty if the certificate is not one of DBFS. */
    public static Optional<PeerIdentity> identity(X509Certificate certificate) {
        return names(certificate).stream()
                .filter(name -> Integer.valueOf(URI_TYPE).equals(name.get(0)))
                .flatMap(name -> PeerIdentity.parse(String.valueOf(name.get(1))).stream())
                .findFirst();
    }

    /**
     * Reads encoded certificates (DER).
     *
     * @throws IOException if one of them is damaged
     */
    public static List<X509Certificate> decode(List<ByteString> encoded) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (ByteString one : encoded) {
                certificates.add((X509Certificate) factory.generateCertificate(one.newInput()));
            }
        } catch (CertificateException e) {
            throw new IOException("a certificate that cannot be read", e);
        }
        return certificates;
    }

    private static Collection<List<?>> names(X509Certificate certificate) {
        try {
            @Nullable Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of() : names;
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }
}
