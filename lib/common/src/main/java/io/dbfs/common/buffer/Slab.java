package io.dbfs.common.buffer;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Equal buffers cut from one memory allocation, which can only be freed as a whole. Guarded by the lock of its pool. */
final class Slab {
    private final int bufferBytes;
    private final int count;
    private final Deque<ByteBuffer> idle;

    Slab(List<ByteBuffer> buffers) {
        this.bufferBytes = buffers.get(0).capacity();
        this.count = buffers.size();
        this.idle = new ArrayDeque<>(buffers);
    }

    int bufferBytes() {
        return bufferBytes;
    }

    long bytes() {
        return (long) count * bufferBytes;
    }

    /** Whether none of its buffers is lent. */
    boolean isIdle() {
        return idle.size() == count;
    }

    /** Whether all of its buffers are lent. */
    boolean isEmpty() {
        return idle.isEmpty();
    }

    ByteBuffer lend() {
        return idle.pop();
    }

    void takeBack(ByteBuffer buffer) {
        idle.push(buffer);
    }
}
