package io.dbfs.common.security;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes the SHA-256 hashes that identify keys and secrets. */
public final class Sha256 {
    private Sha256() {}

    /** The hash, of 32 bytes. */
    public static byte[] of(byte[] data) {
        return newDigest().digest(data);
    }

    /** A new digest, for data that arrives in parts. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JRE has SHA-256", e);
        }
    }
}
