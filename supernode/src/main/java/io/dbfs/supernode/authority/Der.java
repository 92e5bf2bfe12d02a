package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.Certificates;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;

/** Converts certificates and keys to and from the DER encoding used in messages and the state. */
final class Der {
    /** A key on P-256 has 91 bytes. */
    private static final int KEY_BYTES_MAX = 91;

    private static final ECPublicKey ON_P256 =
            (ECPublicKey) Certificates.newKeys().getPublic();

    private Der() {}

    static byte[] encode(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate that cannot be encoded", e);
        }
    }

    /** A certificate of the state. */
    static X509Certificate certificate(ByteString encoded) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(encoded.toByteArray()));
        } catch (CertificateException e) {
            throw new IllegalStateException("a damaged certificate in the state", e);
        }
    }

    /** Parses the public key of a certificate request; fails with EINVAL unless it is a P-256 key. */
    static PublicKey publicKey(ByteString encoded) {
        if (encoded.size() <= KEY_BYTES_MAX) {
            try {
                PublicKey key =
                        KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded.toByteArray()));
                if (key instanceof ECPublicKey point
                        && point.getParams()
                                .getCurve()
                                .equals(ON_P256.getParams().getCurve())) {
                    return key;
                }
            } catch (GeneralSecurityException e) {
                throw invalidKey();
            }
        }
        throw invalidKey();
    }

    private static FsException invalidKey() {
        return new FsException(
                Errno.EINVAL,
                "public key: not valid (expected: SubjectPublicKeyInfo of an elliptic curve key on P-256)");
    }
}
