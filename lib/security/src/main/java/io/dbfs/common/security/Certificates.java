package io.dbfs.common.security;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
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

    /** Whether a time is within a certificate's validity period. */
    public static boolean isValidAt(X509Certificate certificate, Instant time) {
        return !time.isBefore(certificate.getNotBefore().toInstant())
                && !time.isAfter(certificate.getNotAfter().toInstant());
    }

    /** Describes why a certificate is not valid at a time, as a predicate for a message. */
    public static String describeInvalidity(X509Certificate certificate, Instant time) {
        Instant end = certificate.getNotAfter().toInstant();
        return time.isAfter(end)
                ? "expired at " + end
                : "is not valid before " + certificate.getNotBefore().toInstant();
    }

    /**
     * Returns a serial number for a provisional certificate, with which a supernode process extends its own certificate while
     * there is no leader. The low 64 bits are those of the extended certificate, so that a revocation covers both.
     */
    public static BigInteger provisionalSerial(X509Certificate extended, Instant now) {
        return BigInteger.valueOf(Math.max(1, now.getEpochSecond()))
                .shiftLeft(Long.SIZE)
                .add(recordedSerial(extended));
    }

    /** Whether a certificate has a {@link #provisionalSerial}. */
    public static boolean isProvisional(X509Certificate certificate) {
        return certificate.getSerialNumber().bitLength() > Long.SIZE;
    }

    /** Returns the serial number under which the system records and revokes a certificate. */
    static BigInteger recordedSerial(X509Certificate certificate) {
        return BigInteger.valueOf(certificate.getSerialNumber().longValue());
    }

    private static Collection<List<?>> names(X509Certificate certificate) {
        try {
            @Nullable Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null ? List.of() : names;
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /** Generates a key pair for a CA or a process. */
    public static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JRE has P-256", e);
        }
    }
}
