package io.dbfs.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A sorted set of keys in the state. A definition without state of its own; immutable. Scans are those of {@link Table}. */
public final class KeySet<K> {
    private static final byte[] NO_VALUE = {};

    private final byte tag;
    private final KeyCodec<K> codec;

    /** @param tag first byte of the keys, at least 1 and unique in the machine */
    public KeySet(int tag, KeyCodec<K> codec) {
        this.tag = requireTag(tag);
        this.codec = codec;
    }

    static byte requireTag(int tag) {
        if (tag < 1 || tag > Byte.MAX_VALUE) {
            throw new IllegalArgumentException("tag: " + tag + " (expected: 1 to 127)");
        }
        return (byte) tag;
    }

    /** Whether a key of the state belongs to this set. */
    public boolean owns(byte[] key) {
        return key.length > 0 && key[0] == tag;
    }

    public boolean contains(StateReader state, K key) {
        return state.get(encode(key)).isPresent();
    }

    /** Adds a key if it is missing. */
    public void add(Transaction state, K key) {
        state.put(encode(key), NO_VALUE);
    }

    /** Removes a key if it exists. */
    public void remove(Transaction state, K key) {
        state.delete(encode(key));
    }

    /** Removes all keys that have the first {@code parts} parts in common with {@code key}. */
    public void removeAll(Transaction state, K key, int parts) {
        state.deletePrefix(prefix(encode(key), parts));
    }

    /** Visits all keys until {@code visitor} returns false. */
    public void scan(StateReader state, Predicate<K> visitor) {
        state.scan(all(), all(), (key, value) -> visitor.test(decode(key)));
    }

    /** Visits keys from {@code from} on that have its first {@code parts} parts, until {@code visitor} returns false. */
    public void scan(StateReader state, K from, int parts, Predicate<K> visitor) {
        byte[] start = encode(from);
        state.scan(prefix(start, parts), start, (key, value) -> visitor.test(decode(key)));
    }

    /** The first key from {@code from} on that has its first {@code parts} parts. */
    public Optional<K> first(StateReader state, K from, int parts) {
        List<K> found = new ArrayList<>(1);
        scan(state, from, parts, key -> {
            found.add(key);
            return false;
        });
        return found.stream().findFirst();
    }

    byte[] encode(K key) {
        return codec.encode(tag, key);
    }

    K decode(byte[] key) {
        return codec.decode(key);
    }

    byte[] prefix(byte[] key, int parts) {
        return codec.prefix(key, parts);
    }

    byte[] all() {
        return new byte[] {tag};
    }
}
