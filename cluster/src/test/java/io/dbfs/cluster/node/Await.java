package io.dbfs.cluster.node;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for conditions that other threads bring about. */
final class Await {
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(90);
    private static final long POLL_MILLIS = 20;

    private Await() {}

    /** Returns when the condition holds; fails the test after 90 seconds. */
    static void until(String what, BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > LIMIT_NANOS) {
                throw new AssertionError("not within the limit: " + what);
            }
            var _ = new CountDownLatch(1).await(POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
