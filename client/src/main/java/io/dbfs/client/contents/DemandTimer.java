package io.dbfs.client.contents;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Repeats a task while there is work for it, so that an idle process is not woken up periodically. Thread-safe. */
final class DemandTimer {
    private final ScheduledExecutorService executor;
    private final Duration period;
    private final Runnable task;
    private final BooleanSupplier hasWork;
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /**
     * Creates a stopped timer.
     *
     * @param period delay before the first run, and between runs
     * @param task must not throw
     * @param hasWork whether the task must run again; does not block
     */
    DemandTimer(ScheduledExecutorService executor, Duration period, Runnable task, BooleanSupplier hasWork) {
        this.executor = executor;
        this.period = period;
        this.task = task;
        this.hasWork = hasWork;
    }

    /** Call after adding work. No effect when the executor is shut down. */
    void start() {
        if (scheduled.get() || !scheduled.compareAndSet(false, true)) {
            return;
        }
        try {
            ScheduledFuture<?> _ = executor.schedule(this::run, period.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            scheduled.set(false);
        }
    }

    private void run() {
        try {
            task.run();
        } finally {
            scheduled.set(false);
            // Work added before this line has not started the timer, because it was still marked as scheduled.
            if (hasWork.getAsBoolean()) {
                start();
            }
        }
    }
}
