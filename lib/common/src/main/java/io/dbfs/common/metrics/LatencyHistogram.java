package io.dbfs.common.metrics;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Counts durations by their magnitude: up to 8 us, 16 us, 32 us and so on to 17 s, and above. Recording one allocates nothing, takes no
 * lock, and threads do not contend for it. Thread-safe.
 */
public final class LatencyHistogram {
    /** The number of buckets with an upper bound. One more bucket counts longer durations. */
    public static final int BUCKETS = 22;

    private static final long FIRST_BOUND_NANOS = 8_000;

    private final LongAdder[] buckets = new LongAdder[BUCKETS + 1];
    private final LongAdder totalNanos = new LongAdder();
    private final LongSupplier nanoTime;

    public LatencyHistogram() {
        this(System::nanoTime);
    }

    /** @param nanoTime a monotonic clock */
    public LatencyHistogram(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            buckets[bucket] = new LongAdder();
        }
    }

    /** Returns the start time to pass to {@link #end}. */
    public long begin() {
        return nanoTime.getAsLong();
    }

    /** Adds the time since {@link #begin}. */
    public void end(long beganNanos) {
        record(nanoTime.getAsLong() - beganNanos);
    }

    /** Adds a duration. A negative one, which a clock of a virtual machine may give, counts as none. */
    public void record(long nanos) {
        long duration = Math.max(0, nanos);
        int bucket = Long.SIZE - Long.numberOfLeadingZeros((Math.max(1, duration) - 1) / FIRST_BOUND_NANOS);
        buckets[Math.min(bucket, BUCKETS)].increment();
        totalNanos.add(duration);
    }

    /** The longest duration that a bucket counts. */
    public static long boundNanos(int bucket) {
        return FIRST_BOUND_NANOS << bucket;
    }

    /** Returns the count of one bucket, which is not cumulative. */
    public long count(int bucket) {
        return buckets[bucket].sum();
    }

    /** Returns the number of recorded durations. */
    public long count() {
        long count = 0;
        for (LongAdder bucket : buckets) {
            count += bucket.sum();
        }
        return count;
    }

    /** Returns the sum of the recorded durations. */
    public long totalNanos() {
        return totalNanos.sum();
    }
}
