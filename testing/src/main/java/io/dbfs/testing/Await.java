package io.dbfs.testing;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition with a deadline. */
public final class Await {
    private static final Duration WITHIN = Duration.ofSeconds(90);
    private static final int POLLS = 40_000;

    private Await() {}

    /** Returns when the condition holds; fails when it does not within 90 s. */
    public static void until(String what, BooleanSupplier condition) {
        until(what, WITHIN, condition);
    }

    /** The same with another deadline. The longer it is, the less often the condition is tested. */
    public static void until(String what, Duration within, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > within.toNanos()) {
                throw new AssertionError("not in time: " + what);
            }
            LockSupport.parkNanos(within.toNanos() / POLLS);
        }
    }
}
