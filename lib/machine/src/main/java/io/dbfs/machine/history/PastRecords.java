package io.dbfs.machine.history;

import io.dbfs.machine.KeyPrefix;
import io.dbfs.machine.StateReader;
import io.dbfs.machine.Transaction;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The format of saved values. A record holds the value that a key had at an epoch, or the fact that it had none.
 *
 * <p>Records sort by key and then by epoch. This requires that no versioned key consists of another one, a zero byte and
 * more, which holds because keys either have a fixed length or end with a name.
 */
final class PastRecords {
    private static final int SUFFIX_BYTES = 1 + Long.BYTES;
    private static final byte ABSENT = 0;
    private static final byte PRESENT = 1;
    private static final byte[] NO_VALUE = {};

    private PastRecords() {}

    static byte[] key(byte[] key, long epoch) {
        return ByteBuffer.allocate(1 + key.length + SUFFIX_BYTES)
                .put(HistoryTables.PAST)
                .put(key)
                .put((byte) 0)
                .putLong(epoch)
                .array();
    }

    /** Returns the prefix of the records of all keys that begin with these bytes. */
    static byte[] prefix(byte[] keyPrefix) {
        return ByteBuffer.allocate(1 + keyPrefix.length)
                .put(HistoryTables.PAST)
                .put(keyPrefix)
                .array();
    }

    static byte[] keyOf(byte[] record) {
        return Arrays.copyOfRange(record, 1, record.length - SUFFIX_BYTES);
    }

    static long epochOf(byte[] record) {
        return ByteBuffer.wrap(record).getLong(record.length - Long.BYTES);
    }

    static byte[] encode(Optional<byte[]> value) {
        return value.map(bytes -> ByteBuffer.allocate(1 + bytes.length)
                        .put(PRESENT)
                        .put(bytes)
                        .array())
                .orElseGet(() -> new byte[] {ABSENT});
    }

    static Optional<byte[]> decode(byte[] saved) {
        return saved[0] == PRESENT ? Optional.of(Arrays.copyOfRange(saved, 1, saved.length)) : Optional.empty();
    }

    /** Returns the size of a record together with its index entry. */
    static long bytes(byte[] key, byte[] saved) {
        return 2L * (key.length + SUFFIX_BYTES) + saved.length;
    }

    static void put(Transaction state, byte[] key, long epoch, byte[] saved) {
        state.put(key(key, epoch), saved);
        state.put(indexKey(epoch, key), NO_VALUE);
    }

    static void delete(Transaction state, byte[] key, long epoch) {
        state.delete(key(key, epoch));
        state.delete(indexKey(epoch, key));
    }

    /** Visits the records of a key from an epoch on, oldest first, until the visitor returns false. */
    static void ofKey(StateReader state, byte[] key, long fromEpoch, BiPredicate<Long, byte[]> visitor) {
        byte[] from = key(key, fromEpoch);
        state.scan(
                Arrays.copyOf(from, from.length - Long.BYTES),
                from,
                (record, saved) -> record.length == from.length && visitor.test(epochOf(record), saved));
    }

    /**
     * Visits the keys that have a record at an epoch, in order, until the visitor returns false.
     *
     * @param after the keys up to this one are skipped
     */
    static void ofEpoch(StateReader state, long epoch, byte[] prefix, byte[] after, Predicate<byte[]> visitor) {
        byte[] from = Arrays.compareUnsigned(after, prefix) < 0 ? prefix : successor(after);
        if (KeyPrefix.begins(from, prefix)) {
            state.scan(
                    indexKey(epoch, prefix),
                    indexKey(epoch, from),
                    (entry, nothing) -> visitor.test(Arrays.copyOfRange(entry, 1 + Long.BYTES, entry.length)));
        }
    }

    /** Returns the lowest key that sorts after the given one. */
    static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    private static byte[] indexKey(long epoch, byte[] key) {
        return ByteBuffer.allocate(1 + Long.BYTES + key.length)
                .put(HistoryTables.PAST_BY_EPOCH)
                .putLong(epoch)
                .put(key)
                .array();
    }
}
