package io.dbfs.cluster.chunk.store;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.function.LongSupplier;

/** How long the disk took for syncs during the last minute. Thread-safe. */
final class SyncTimes {
    private static final long PERIOD_NANOS = Duration.ofMinutes(1).toNanos();

    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private long beganNanos;

    @GuardedBy("this")
    private Sum current = Sum.NONE;

    /** The sum of the previous period, which is the only complete one. */
    @GuardedBy("this")
    private Sum last = Sum.NONE;

    private record Sum(long count, long nanos) {
        static final Sum NONE = new Sum(0, 0);
    }

    /** @param nanoTime monotonic clock */
    SyncTimes(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.beganNanos = nanoTime.getAsLong();
    }

    synchronized void add(long nanos) {
        proceed();
        current = new Sum(current.count + 1, current.nanos + nanos);
    }

    /** Returns the average sync time since the start of the previous minute, or zero if there were no syncs. */
    synchronized Duration average() {
        proceed();
        long count = current.count + last.count;
        return count == 0 ? Duration.ZERO : Duration.ofNanos((current.nanos + last.nanos) / count);
    }

    @GuardedBy("this")
    private void proceed() {
        long elapsed = nanoTime.getAsLong() - beganNanos;
        if (elapsed >= PERIOD_NANOS) {
            last = elapsed < 2 * PERIOD_NANOS ? current : Sum.NONE;
            current = Sum.NONE;
            beganNanos += elapsed;
        }
    }
}
