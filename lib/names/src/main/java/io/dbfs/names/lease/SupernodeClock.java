package io.dbfs.names.lease;

import io.dbfs.machine.ApplyContext;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A mount's estimate of the supernode's time. While replies agree with the mount's wall clock, that clock is used,
 * because it also stamps writes and a chmod(2) must be later than the preceding write. Otherwise the estimate is a
 * lower bound. It only goes back if the clock is corrected by minutes. Not thread-safe.
 */
final class SupernodeClock {
    /** This host's clock may be faster by one part in this many. */
    private static final int DRIFT = 1_000;

    /** A reply that is behind by more was not just slow: the supernode's clock was set back, or another process leads. */
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier nanoTime;
    private final LongSupplier wallNanos;
    private long reportedNanos;
    private long receivedNanos;
    private long latestNanos;

    /** The supernode's clock was at most at this time when the monotonic one was at {@link #askedNanos}. */
    private long limitNanos;

    private long askedNanos;

    SupernodeClock(LongSupplier nanoTime, LongSupplier wallNanos) {
        this.wallNanos = wallNanos;
        askedNanos = nanoTime.getAsLong();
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
        latestNanos =
                ApplyContext.isClockStep(latestNanos, epochNanos) ? epochNanos : Math.max(latestNanos, epochNanos);
    }

    /** The request whose reply was just {@link #reported} had been sent at {@code sentNanos}, by the monotonic clock. */
    void asked(long sentNanos, long epochNanos) {
        long known = upperBound(limitNanos, askedNanos);
        if (known < epochNanos || upperBound(epochNanos, sentNanos) < known) {
            limitNanos = epochNanos;
            askedNanos = sentNanos;
        }
    }

    private long upperBound(long epochNanos, long sentNanos) {
        long elapsed = nanoTime.getAsLong() - sentNanos;
        return epochNanos + elapsed + elapsed / DRIFT;
    }

    /** Nanoseconds since the epoch. */
    long now() {
        latestNanos = Math.max(latestNanos, estimate());
        long wall = wallNanos.getAsLong();
        if (wall <= upperBound(limitNanos, askedNanos)) {
            latestNanos = Math.max(latestNanos, wall);
        }
        return latestNanos;
    }

    private long estimate() {
        long elapsed = nanoTime.getAsLong() - receivedNanos;
        return reportedNanos + elapsed - elapsed / DRIFT;
    }
}
