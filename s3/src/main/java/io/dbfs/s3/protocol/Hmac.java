package io.dbfs.s3.protocol;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The keyed hashes of signatures. */
final class Hmac {
    private Hmac() {}

    static byte[] sha256(byte[] key, String text) {
        return compute("HmacSHA256", key, text);
    }

    static byte[] sha1(byte[] key, String text) {
        return compute("HmacSHA1", key, text);
    }

    private static byte[] compute(String algorithm, byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return mac.doFinal(bytes(text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JRE has " + algorithm, e);
        }
    }

    /** Returns the bytes of text that consists of ASCII and of the values of headers. */
    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Compares signatures in constant time; fails with SignatureDoesNotMatch. */
    static void requireEqual(String computed, String sent) {
        if (!MessageDigest.isEqual(bytes(computed), bytes(sent))) {
            throw new S3Exception(
                    S3Error.SIGNATURE_DOES_NOT_MATCH,
                    "the signature does not match; check the secret key, and that no proxy changes the host, path or headers");
        }
    }
}
