package io.dbfs.common;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The two clocks of a process.
 *
 * @param wallClock for the times of files
 * @param monotonic for timeouts and cache validity, in nanoseconds from an arbitrary origin
 */
public record TimeSource(InstantSource wallClock, LongSupplier monotonic) {
    public static final TimeSource SYSTEM = new TimeSource(InstantSource.system(), System::nanoTime);

    /** The wall clock's time in nanoseconds since the epoch. */
    public long epochNanos() {
        return epochNanos(wallClock);
    }

    /** The time of a wall clock in nanoseconds since the epoch. */
    public static long epochNanos(InstantSource wallClock) {
        Instant now = wallClock.instant();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano();
    }

    public long monotonicNanos() {
        return monotonic.getAsLong();
    }
}
