package io.dbfs.names.lease;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How long a mount may use its leases. The monotonic clock stands still while a host is suspended, so a jump of the wall clock ahead of it
 * ends that time too. A clock that was only set costs one renewal. Not thread-safe.
 */
final class LeaseValidity {
    /** Well below the time between the end of {@link LeaseTimes#HOLD} and a revocation. */
    private static final long JUMP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final LongSupplier nanoTime;
    private final LongSupplier wallNanos;
    private long wallAheadNanos;
    private long untilNanos;
    private OptionalLong resumedNanos = OptionalLong.empty();

    LeaseValidity(LongSupplier nanoTime, LongSupplier wallNanos) {
        this.nanoTime = nanoTime;
        this.wallNanos = wallNanos;
        untilNanos = nanoTime.getAsLong();
        wallAheadNanos = wallNanos.getAsLong() - untilNanos;
    }

    /** Not positive: others may have the leases by now. */
    long leftNanos() {
        long now = nanoTime.getAsLong();
        noticeSuspend(now);
        return untilNanos - now;
    }

    /** A renewal was answered that had first been sent at this time of the monotonic clock. */
    void renewed(long sentNanos) {
        noticeSuspend(nanoTime.getAsLong());
        long until = sentNanos + LeaseTimes.HOLD.toNanos();
        if (sentNanos - resumedNanos.orElse(sentNanos) >= 0 && until - untilNanos > 0) {
            untilNanos = until;
        }
    }

    private void noticeSuspend(long nowNanos) {
        long ahead = wallNanos.getAsLong() - nowNanos;
        if (ahead - wallAheadNanos > JUMP_NANOS) {
            resumedNanos = OptionalLong.of(nowNanos);
            untilNanos = nowNanos;
        }
        wallAheadNanos = ahead;
    }
}
