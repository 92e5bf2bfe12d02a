package io.dbfs.test.harness;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a condition with a deadline. */
public final class Await {
    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();
    /** A longer wait tests its condition less often, because that takes CPU time from the servers. */
    private static final int POLLS_PER_WAITED_TIME = 30;

    private static final long POLL_NANOS_MAX = Duration.ofMillis(250).toNanos();
    /** Tests name what an idle host needs at most. */
    private static final int BUSY_HOST_FACTOR = 4;

    private Await() {}

    /** For the duration of a fault, never for a result: returns when {@link System#nanoTime} has reached this value. */
    public static void timePassesUntil(long endNanos) {
        while (System.nanoTime() - endNanos < 0) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
    }

    /** Returns when the condition holds; fails with what was awaited when it does not within four times the given time. */
    public static void until(String what, Duration within, Callable<Boolean> condition) {
        Duration limit = within.multipliedBy(BUSY_HOST_FACTOR);
        long start = System.nanoTime();
        long deadline = start + limit.toNanos();
        Throwable last = null;
        while (System.nanoTime() < deadline) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception | AssertionError e) {
                last = e;
            }
            // After a test's timeout, a condition that starts a process would do so without pause, and without waiting
            // for it.
            if (Thread.currentThread().isInterrupted() || last instanceof InterruptedException) {
                throw new AssertionError("interrupted while waiting: " + what, last);
            }
            long pause = (System.nanoTime() - start) / POLLS_PER_WAITED_TIME;
            LockSupport.parkNanos(Math.max(POLL_NANOS, Math.min(pause, POLL_NANOS_MAX)));
        }
        throw new AssertionError("not within " + limit.toSeconds() + " s: " + what, last);
    }
}
