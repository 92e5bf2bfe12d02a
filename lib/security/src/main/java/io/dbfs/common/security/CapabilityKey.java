package io.dbfs.common.security;

/**
 * A key that signs capabilities.
 *
 * @param number counts up from 1
 * @param secret random bytes, which must not be modified
 */
public record CapabilityKey(int number, byte[] secret) {
    /** Length of a secret. */
    public static final int SECRET_BYTES = 32;

    public CapabilityKey {
        if (number < 1 || secret.length != SECRET_BYTES) {
            throw new IllegalArgumentException("capability key " + number + " of " + secret.length
                    + " bytes (expected: from 1 on, " + SECRET_BYTES + " bytes)");
        }
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "capability key " + number;
    }
}
