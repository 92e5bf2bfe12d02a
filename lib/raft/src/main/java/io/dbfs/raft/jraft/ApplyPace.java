package io.dbfs.raft.jraft;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Delays the apply of a follower to batch entries. Nothing waits for a follower's state, and a single entry costs twice as much
 * as one in a batch, because of cold CPU caches after a thread switch. Used by the apply thread.
 */
final class ApplyPace {
    /** Maximum delay of a follower's state, which a newly elected leader has to catch up first. */
    private static final long GATHER_NANOS = 20_000_000;
    /** A replica that receives this many entries at once is behind, and does not wait. */
    private static final int BATCH_ENTRIES_MAX = 256;

    private final LongSupplier nanoTime;
    private long lastNanos;
    private boolean isBehind;

    ApplyPace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        lastNanos = nanoTime.getAsLong() - GATHER_NANOS;
    }

    /** Returns when a follower's next batch is due: immediately after a pause. */
    void await() {
        long left = lastNanos + GATHER_NANOS - nanoTime.getAsLong();
        while (left > 0 && !isBehind) {
            LockSupport.parkNanos(this, left);
            if (Thread.interrupted()) {
                break;
            }
            left = lastNanos + GATHER_NANOS - nanoTime.getAsLong();
        }
    }

    /** Records that a batch was applied. */
    void applied(long entries) {
        lastNanos = nanoTime.getAsLong();
        isBehind = entries >= BATCH_ENTRIES_MAX;
    }
}
