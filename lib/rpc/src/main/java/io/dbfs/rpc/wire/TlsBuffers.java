package io.dbfs.rpc.wire;

import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Direct buffers for encrypted data, lent while a connection transfers something, so that idle connections have none.
 * Thread-safe.
 */
final class TlsBuffers {
    /** Seven records of the maximum length, which then need one system call. */
    static final int BYTES = 128 << 10;

    private static final int IDLE_MAX = 64;
    private static final Deque<ByteBuffer> IDLE = new ConcurrentLinkedDeque<>();
    private static final AtomicInteger COUNT = new AtomicInteger();

    private TlsBuffers() {}

    /** An empty buffer to fill. */
    static ByteBuffer take() {
        ByteBuffer buffer = IDLE.pollFirst();
        if (buffer == null) {
            return ByteBuffer.allocateDirect(BYTES);
        }
        COUNT.decrementAndGet();
        return buffer.clear();
    }

    static void give(ByteBuffer buffer) {
        if (COUNT.incrementAndGet() <= IDLE_MAX) {
            IDLE.addFirst(buffer);
        } else {
            COUNT.decrementAndGet();
        }
    }
}
