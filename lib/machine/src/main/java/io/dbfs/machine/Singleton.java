package io.dbfs.machine;

import java.util.Optional;

/** The only record of its kind in the state. A definition without state of its own; immutable. */
public final class Singleton<V> {
    private final byte[] key;
    private final Codec<V> codec;

    /** @param tag the record's key, at least 1 and unique in the machine */
    public Singleton(int tag, Codec<V> codec) {
        this.key = new byte[] {KeySet.requireTag(tag)};
        this.codec = codec;
    }

    /** The record; empty until it is first written. */
    public Optional<V> get(StateReader state) {
        return state.get(key).map(codec::decode);
    }

    /** Adds or replaces the record. */
    public void put(Transaction state, V value) {
        state.put(key, codec.encode(value));
    }
}
