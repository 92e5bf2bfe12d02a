package io.dbfs.machine;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the reads of a state, including those of missing keys. The state must not change meanwhile. The cache is
 * unbounded, and is used by one thread.
 */
public final class CachedReader implements StateReader {
    private final StateReader state;
    private final Map<ByteString, Optional<byte[]>> values = new HashMap<>();

    public CachedReader(StateReader state) {
        this.state = state;
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        ByteString wrapped = UnsafeByteOperations.unsafeWrap(key);
        Optional<byte[]> value = values.get(wrapped);
        if (value == null) {
            value = state.get(key);
            values.put(wrapped, value);
        }
        return value;
    }

    @Override
    public void scan(byte[] prefix, byte[] from, Visitor visitor) {
        state.scan(prefix, from, visitor);
    }
}
