package io.dbfs.search;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when an index takes in changes that no query waits for. Each step has a fixed cost, and an inode that changed many times since
 * the last one is indexed once. Under load, the index therefore waits for a quiet moment. Used by one thread.
 */
final class IndexPace {
    /** The shortest time between two steps. */
    static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The longest time between two steps. */
    static final long LAG_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The logs are quiet if they have not grown for this long. */
    static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LongSupplier nanoTime;
    private long steppedNanos;
    private long activeNanos;
    private long lastActivity;

    IndexPace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        steppedNanos = nanoTime.getAsLong() - LAG_NANOS;
        activeNanos = steppedNanos;
    }

    /**
     * Returns whether a step is due.
     *
     * @param activity a number that changes whenever a log grows
     */
    boolean isDue(long activity) {
        long now = nanoTime.getAsLong();
        if (activity != lastActivity) {
            lastActivity = activity;
            activeNanos = now;
        }
        return now - steppedNanos >= (now - activeNanos >= QUIET_NANOS ? STEP_NANOS : LAG_NANOS);
    }

    /** Records that a step begins. */
    void stepping() {
        steppedNanos = nanoTime.getAsLong();
    }
}
