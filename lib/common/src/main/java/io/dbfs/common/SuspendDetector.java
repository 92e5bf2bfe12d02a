package io.dbfs.common;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Notices that this host was suspended. The monotonic clock stops meanwhile, so a lease that is measured with it would
 * outlast its expiry at the other hosts. The wall clock keeps running and is then further ahead. Setting it forward
 * looks the same, which costs a lease holder one renewal. Thread-safe.
 */
public final class SuspendDetector {
    /** Below the margin between the end of any lease at its holder and at its grantor. */
    private static final long JUMP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final LongSupplier nanoTime;
    private final LongSupplier wallNanos;

    @GuardedBy("this")
    private long wallAheadNanos;

    @GuardedBy("this")
    private OptionalLong resumedNanos = OptionalLong.empty();

    public SuspendDetector(LongSupplier nanoTime, LongSupplier wallNanos) {
        this.nanoTime = nanoTime;
        this.wallNanos = wallNanos;
        wallAheadNanos = wallNanos.getAsLong() - nanoTime.getAsLong();
    }

    /** Whether the host may have been suspended after this time of the monotonic clock. */
    public boolean wasSuspendedSince(long nanos) {
        OptionalLong resumed = lastResume();
        return resumed.isPresent() && resumed.getAsLong() - nanos > 0;
    }

    /** When the last suspend was noticed, by the monotonic clock; empty if there was none. */
    public synchronized OptionalLong lastResume() {
        // In this order, a thread that is preempted between the two readings cannot miss a jump, but only notice one
        // too many.
        long now = nanoTime.getAsLong();
        long wall = wallNanos.getAsLong();
        if (wall - now - wallAheadNanos > JUMP_NANOS) {
            resumedNanos = OptionalLong.of(now);
        }
        wallAheadNanos = wall - nanoTime.getAsLong();
        return resumedNanos;
    }
}
