package io.dbfs.common.buffer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Off-heap memory with a limit in bytes, lent as direct buffers. Thread-safe.
 *
 * <p>Whoever gets a buffer releases it exactly once and does not touch it afterwards. It stays allocated for the next user until
 * {@link #trim}. When the limit is reached, the user chooses: {@link #poll} returns null, {@link #awaitRoom} waits, and {@link
 * #takeBeyondLimit} allocates all the same.
 */
public final class BufferPool {
    /** Allocates {@code count} buffers of {@code bytes} at once. */
    private interface Allocator {
        List<ByteBuffer> allocate(int bytes, int count);
    }

    private final long limitBytes;
    private final int buffersAtOnce;
    private final Allocator allocator;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition released = lock.newCondition();

    /** Lent buffers. By identity, because buffers with the same bytes are equal. */
    @GuardedBy("lock")
    private final IdentityHashMap<ByteBuffer, Slab> lent = new IdentityHashMap<>();

    /** Slabs with idle buffers by the size of these; most recently used first. */
    @GuardedBy("lock")
    private final Map<Integer, Deque<Slab>> available = new HashMap<>();

    /** Lent or reserved. */
    @GuardedBy("lock")
    private long reservedBytes;

    /** Maximum since the last {@link #trim}. */
    @GuardedBy("lock")
    private long reservedBytesMax;

    @GuardedBy("lock")
    private long allocatedBytes;

    private BufferPool(long limitBytes, int buffersAtOnce, Allocator allocator) {
        this.limitBytes = limitBytes;
        this.buffersAtOnce = buffersAtOnce;
        this.allocator = allocator;
    }

    /** A pool of buffers of any sizes. */
    public static BufferPool of(long limitBytes) {
        return new BufferPool(limitBytes, 1, (bytes, count) -> List.of(ByteBuffer.allocateDirect(bytes)));
    }

    /**
     * A pool of buffers that suit {@link DirectIo}, all of one size, a multiple of 4 KiB.
     *
     * @param buffersAtOnce how many are cut from one allocation, and freed together
     */
    public static BufferPool forDirectIo(long limitBytes, int buffersAtOnce) {
        return new BufferPool(limitBytes, buffersAtOnce, DirectIo::allocate);
    }

    /** Reserves bytes for {@link #take}; false if not enough are free. */
    public boolean reserve(long bytes) {
        if (bytes == 0) {
            return true;
        }
        lock.lock();
        try {
            if (reservedBytes + bytes > limitBytes) {
                return false;
            }
            addReserved(bytes);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Returns bytes that were reserved and not taken. */
    public void unreserve(long bytes) {
        if (bytes == 0) {
            return;
        }
        lock.lock();
        try {
            reservedBytes -= bytes;
            released.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether at least half of the limit is reserved. */
    public boolean isHalfFull() {
        lock.lock();
        try {
            return reservedBytes >= limitBytes / 2;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until {@code bytes} can be reserved; false after {@code timeoutNanos}. */
    public boolean awaitRoom(long bytes, long timeoutNanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = timeoutNanos;
            while (reservedBytes + bytes > limitBytes) {
                if (left <= 0) {
                    return false;
                }
                left = released.awaitNanos(left);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** An empty buffer of this capacity, from reserved bytes. */
    public ByteBuffer take(int bytes) {
        lock.lock();
        try {
            return lend(bytes);
        } finally {
            lock.unlock();
        }
    }

    /** Reserves and takes an empty buffer of this capacity; null if the limit is reached. */
    public @Nullable ByteBuffer poll(int bytes) {
        lock.lock();
        try {
            return reservedBytes + bytes > limitBytes ? null : takeBeyondLimit(bytes);
        } finally {
            lock.unlock();
        }
    }

    /** Like {@link #poll}, but allocates more if the limit is reached. Idle memory stays within the limit. */
    public ByteBuffer takeBeyondLimit(int bytes) {
        lock.lock();
        try {
            ByteBuffer buffer = lend(bytes);
            addReserved(bytes);
            return buffer;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns a buffer and its reservation.
     *
     * @throws IllegalStateException if it is not lent: another user may have it by now
     */
    public void release(ByteBuffer buffer) {
        lock.lock();
        try {
            Slab slab = lent.remove(buffer);
            if (slab == null) {
                throw new IllegalStateException("a buffer was released that this pool has not lent");
            }
            if (slab.isEmpty()) {
                availableOf(slab.bufferBytes()).addFirst(slab);
            }
            slab.takeBack(buffer);
            reservedBytes -= slab.bufferBytes();
            if (allocatedBytes - reservedBytes > limitBytes) {
                free(0, reservedBytes + limitBytes);
            }
            released.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Frees memory that was not used since the last call, for the garbage collector. Returns its size in bytes. */
    public long trim() {
        lock.lock();
        try {
            long before = allocatedBytes;
            free(0, reservedBytesMax);
            reservedBytesMax = reservedBytes;
            return before - allocatedBytes;
        } finally {
            lock.unlock();
        }
    }

    /** Bytes of all buffers, in use or not. */
    public long allocatedBytes() {
        lock.lock();
        try {
            return allocatedBytes;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void addReserved(long bytes) {
        reservedBytes += bytes;
        reservedBytesMax = Math.max(reservedBytesMax, reservedBytes);
    }

    @GuardedBy("lock")
    private ByteBuffer lend(int bytes) {
        Deque<Slab> slabs = availableOf(bytes);
        if (slabs.isEmpty()) {
            slabs.addFirst(allocate(bytes));
        }
        Slab slab = slabs.getFirst();
        ByteBuffer buffer = slab.lend();
        if (slab.isEmpty()) {
            slabs.removeFirst();
        }
        lent.put(buffer, slab);
        return buffer.clear();
    }

    @GuardedBy("lock")
    private Slab allocate(int bytes) {
        // Idle buffers of other sizes are freed, so that all sizes together stay within the limit.
        free(limitBytes - bytes, 0);
        long count = Math.min(buffersAtOnce, (limitBytes - allocatedBytes) / bytes);
        Slab slab = new Slab(allocator.allocate(bytes, (int) Math.max(1, count)));
        allocatedBytes += slab.bytes();
        return slab;
    }

    @GuardedBy("lock")
    private Deque<Slab> availableOf(int bytes) {
        return available.computeIfAbsent(bytes, size -> new ArrayDeque<>());
    }

    /** Frees idle slabs until at most {@code mostBytes} are allocated; at least {@code leastBytes} remain. */
    @GuardedBy("lock")
    private void free(long mostBytes, long leastBytes) {
        for (Deque<Slab> slabs : available.values()) {
            for (Iterator<Slab> oldest = slabs.descendingIterator(); oldest.hasNext() && allocatedBytes > mostBytes; ) {
                Slab slab = oldest.next();
                if (slab.isIdle() && allocatedBytes - slab.bytes() >= leastBytes) {
                    oldest.remove();
                    allocatedBytes -= slab.bytes();
                }
            }
        }
    }

    /** Equal buffers cut from one memory allocation, which can only be freed as a whole. Guarded by the lock of its pool. */
    private static final class Slab {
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
}
