package io.dbfs.machine;

import java.util.Optional;

/**
 * Records of one kind in the state, sorted by key. A definition without state of its own; immutable.
 *
 * <p>Scans are given a position and the number of leading parts that keys have in common with it: in a table keyed by (directory,
 * name), {@code scan(state, (d, n), 1, ...)} visits the records of directory d from name n on.
 */
public final class Table<K, V> {
    private final KeySet<K> keys;
    private final Codec<V> values;

    /** @param tag first byte of the records' keys, at least 1 and unique in the machine */
    public Table(int tag, KeyCodec<K> keys, Codec<V> values) {
        this.keys = new KeySet<>(tag, keys);
        this.values = values;
    }

    /** The record with this key. */
    public Optional<V> get(StateReader state, K key) {
        Optional<byte[]> value = state.get(keys.encode(key));
        return value.isPresent() ? Optional.of(values.decode(value.get())) : Optional.empty();
    }

    /** The value of a record of the state; empty if it belongs to another table. */
    public Optional<V> valueOf(byte[] key, byte[] value) {
        return keys.owns(key) ? Optional.of(values.decode(value)) : Optional.empty();
    }

    /** Whether a key of the state belongs to this table. */
    public boolean owns(byte[] key) {
        return keys.owns(key);
    }

    /** Decodes a key that it {@link #owns}. */
    public K keyOf(byte[] key) {
        return keys.decode(key);
    }

    public boolean contains(StateReader state, K key) {
        return keys.contains(state, key);
    }

    /** Adds or replaces a record. */
    public void put(Transaction state, K key, V value) {
        state.put(keys.encode(key), values.encode(value));
    }

    /** Deletes a record if it exists. */
    public void delete(Transaction state, K key) {
        keys.remove(state, key);
    }

    /** Deletes all records that have the first {@code parts} parts in common with {@code key}. */
    public void deleteAll(Transaction state, K key, int parts) {
        keys.removeAll(state, key, parts);
    }

    /** Visits all records. */
    public void scan(StateReader state, Visitor<K, V> visitor) {
        state.scan(keys.all(), keys.all(), visiting(visitor));
    }

    /** Visits records from {@code from} on that have its first {@code parts} parts. */
    public void scan(StateReader state, K from, int parts, Visitor<K, V> visitor) {
        byte[] start = keys.encode(from);
        state.scan(keys.prefix(start, parts), start, visiting(visitor));
    }

    /** The first key from {@code from} on that has its first {@code parts} parts. */
    public Optional<K> firstKey(StateReader state, K from, int parts) {
        return keys.first(state, from, parts);
    }

    private StateReader.Visitor visiting(Visitor<K, V> visitor) {
        return (key, value) -> visitor.visit(keys.decode(key), values.decode(value));
    }

    /** Receives records until it returns false. */
    @FunctionalInterface
    public interface Visitor<K, V> {
        /** Receives one record; false ends the scan. */
        boolean visit(K key, V value);
    }

    /** Returns the prefix of all keys of this table. */
    public byte[] prefix() {
        return keys.all();
    }
}
