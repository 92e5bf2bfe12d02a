package io.dbfs.common.security;

import java.util.Arrays;

/** A right to a file or a chunk, which its holder passes on without reading it. Immutable. */
public final class SignedCapability {
    /** The empty capability of callers that may access the whole tree. */
    public static final SignedCapability NONE = new SignedCapability(new byte[0]);

    private final byte[] encoded;

    private SignedCapability(byte[] encoded) {
        this.encoded = encoded;
    }

    /** Wraps an encoded capability; {@link #NONE} if it is empty. {@code encoded} must not be modified any more. */
    public static SignedCapability of(byte[] encoded) {
        return encoded.length == 0 ? NONE : new SignedCapability(encoded);
    }

    /** Returns the encoded form, which must not be modified. */
    public byte[] encoded() {
        return encoded;
    }

    /** Whether it gives no right. */
    public boolean isEmpty() {
        return encoded.length == 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SignedCapability that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded);
    }

    /** Omits the signature, which is secret. */
    @Override
    public String toString() {
        return isEmpty() ? "no capability" : "a capability";
    }
}
