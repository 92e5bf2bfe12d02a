package io.dbfs.test.harness;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a condition with a deadline. */
public final class Await {
    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();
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
        long deadline = System.nanoTime() + limit.toNanos();
        Throwable last = null;
        while (System.nanoTime() < deadline) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception | AssertionError e) {
                last = e;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        throw new AssertionError("not within " + limit.toSeconds() + " s: " + what, last);
    }
}
