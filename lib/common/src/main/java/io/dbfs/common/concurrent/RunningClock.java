package io.dbfs.common.concurrent;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that stops while its process is suspended. A server measures leases with it, because clients cannot renew them
 * during that time. It must be read about once per second; a long gap between two readings counts as a suspension. Thread-safe.
 */
public final class RunningClock implements LongSupplier {
    private static final long STEP_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private final LongSupplier nanoTime;
    private long lastNanos;
    private long runningNanos;

    public RunningClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.lastNanos = nanoTime.getAsLong();
    }

    @Override
    public synchronized long getAsLong() {
        long now = nanoTime.getAsLong();
        runningNanos += Math.min(now - lastNanos, STEP_NANOS_MAX);
        lastNanos = now;
        return runningNanos;
    }
}
