package io.dbfs.client.contents;

import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.concurrent.ReferenceCount;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A reference-counted buffer that returns to its pool after the last release. Thread-safe, except for its bytes. */
final class SharedBuffer {
    private final ByteBuffer buffer;
    private final BufferPool pool;
    private final ReferenceCount references = new ReferenceCount();

    private SharedBuffer(ByteBuffer buffer, BufferPool pool) {
        this.buffer = buffer;
        this.pool = pool;
    }

    /** A buffer of the pool with one reference; null if the pool is exhausted. */
    static @Nullable SharedBuffer poll(BufferPool pool, int bytes) {
        ByteBuffer buffer = pool.poll(bytes);
        return buffer == null ? null : new SharedBuffer(buffer, pool);
    }

    /** Adds a reference; false if the buffer was already returned to the pool. */
    boolean retain() {
        return references.retain();
    }

    void release() {
        if (references.release()) {
            pool.release(buffer);
        }
    }

    /** The bytes from {@code from} on. The caller must hold a reference. */
    ByteBuffer slice(int from, int length) {
        return buffer.slice(from, length);
    }
}
