package io.dbfs.machine;

import java.util.Optional;

/** Reads a state. Keys are ordered as unsigned bytes. Returned arrays must not be changed. */
public interface StateReader {
    /** The value of a key. */
    Optional<byte[]> get(byte[] key);

    /**
     * Visits the keys that begin with {@code prefix} and are at or after {@code from}, in order. The visitor must not change the
     * state.
     *
     * @param from begins with {@code prefix}; the prefix itself starts at its first key
     */
    void scan(byte[] prefix, byte[] from, Visitor visitor);

    /** Receives keys and values until it returns false. */
    @FunctionalInterface
    interface Visitor {
        /** Receives one pair; false ends the scan. */
        boolean visit(byte[] key, byte[] value);
    }
}
