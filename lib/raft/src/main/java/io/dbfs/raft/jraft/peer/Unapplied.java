package io.dbfs.raft.jraft.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Back-pressure for entries that a follower has received but not applied. JRaft keeps them all in memory, and a leader sends a
 * backlog faster than the replica applies it: further entries wait until there is room. Thread-safe.
 */
final class Unapplied {
    /** Maximum size of unapplied entries; one more request may exceed it. */
    static final long BYTES_MAX = 16 << 20;

    private static final long POLL_NANOS = 1_000_000;

    private record Taken(long lastIndex, int bytes) {}

    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private final Deque<Taken> taken = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    Unapplied(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Waits for room, and then counts the entries.
     *
     * @param applied index of the last applied entry
     * @return false on timeout
     */
    boolean admit(long lastIndex, int entriesBytes, LongSupplier applied, Duration timeout) {
        long start = nanoTime.getAsLong();
        while (!isAdmitted(lastIndex, entriesBytes, applied.getAsLong())) {
            if (nanoTime.getAsLong() - start >= timeout.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(this, POLL_NANOS);
        }
        return true;
    }

    private synchronized boolean isAdmitted(long lastIndex, int entriesBytes, long applied) {
        for (Taken first = taken.peek(); first != null && first.lastIndex() <= applied; first = taken.peek()) {
            taken.remove();
            bytes -= first.bytes();
        }
        if (bytes > BYTES_MAX) {
            return false;
        }
        taken.add(new Taken(lastIndex, entriesBytes));
        bytes += entriesBytes;
        return true;
    }
}
