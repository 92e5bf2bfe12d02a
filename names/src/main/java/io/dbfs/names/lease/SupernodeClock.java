package io.dbfs.names.lease;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A mount's lower bound of the supernode's time, so that the mount's own wall clock does not matter. Never goes back. Not thread-safe. */
final class SupernodeClock {
    /** This host's clock may be faster by one part in this many. */
    private static final int DRIFT = 1_000;

    /** A reply that is behind by more was not just slow: the supernode's clock was set back, or another process leads. */
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier nanoTime;
    private long reportedNanos;
    private long receivedNanos;
    private long latestNanos;

    SupernodeClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        receivedNanos = nanoTime.getAsLong();
    }

    /** A reply with this time has just arrived. */
    void reported(long epochNanos) {
        long behind = estimate() - epochNanos;
        if (behind < 0 || behind > STEP_NANOS) {
            reportedNanos = epochNanos;
            receivedNanos = nanoTime.getAsLong();
        }
        latestNanos = Math.max(latestNanos, epochNanos);
    }

    /** Nanoseconds since the epoch. */
    long now() {
        latestNanos = Math.max(latestNanos, estimate());
        return latestNanos;
    }

    private long estimate() {
        long elapsed = nanoTime.getAsLong() - receivedNanos;
        return reportedNanos + elapsed - elapsed / DRIFT;
    }
}
