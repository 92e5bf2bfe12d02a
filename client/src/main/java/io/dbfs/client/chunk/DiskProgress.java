package io.dbfs.client.chunk;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tracks whether reads from a node's disk complete, so that a hung disk does not block all threads of a mount.
 * Thread-safe.
 */
final class DiskProgress {
    /** If no read completes for this long, further reads use the network, which hedges requests to a slow replica. */
    static final Duration STUCK_AFTER = Duration.ofSeconds(1);

    private final AtomicInteger running = new AtomicInteger();
    private volatile long lastNanos;

    /** Begins a read, to be followed by {@link #end}; false if the disk hangs. */
    boolean begin(long nowNanos) {
        if (running.get() == 0) {
            lastNanos = nowNanos;
        } else if (nowNanos - lastNanos > STUCK_AFTER.toNanos()) {
            return false;
        }
        running.incrementAndGet();
        return true;
    }

    void end(long nowNanos) {
        lastNanos = nowNanos;
        running.decrementAndGet();
    }
}
