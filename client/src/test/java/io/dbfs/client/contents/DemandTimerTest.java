package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DemandTimerTest {
    private static final long DEADLINE_SECONDS = 60;

    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1);
    private final AtomicInteger work = new AtomicInteger();
    private final Semaphore runs = new Semaphore(0);
    private final DemandTimer timer = new DemandTimer(executor, Duration.ofMillis(1), this::run, () -> work.get() > 0);

    private void run() {
        work.decrementAndGet();
        runs.release();
    }

    @AfterEach
    void end() {
        executor.shutdownNow();
    }

    @Test
    void repeatsWhileThereIsWorkAndThenSchedulesNothing() throws Exception {
        assertEquals(0, executor.getQueue().size());
        work.set(3);
        timer.start();
        assertTrue(runs.tryAcquire(3, DEADLINE_SECONDS, TimeUnit.SECONDS));
        // Runs after the last run has ended, on the only thread.
        executor.submit(() -> {}).get(DEADLINE_SECONDS, TimeUnit.SECONDS);
        assertEquals(0, executor.getQueue().size());
        assertEquals(0, runs.availablePermits());
    }

    @Test
    void startsAgainForNewWork() throws Exception {
        for (int round = 0; round < 100; round++) {
            work.incrementAndGet();
            timer.start();
            assertTrue(runs.tryAcquire(DEADLINE_SECONDS, TimeUnit.SECONDS), "round " + round);
        }
    }

    @Test
    void doesNothingAfterTheEndOfTheExecutor() {
        executor.shutdown();
        work.set(1);
        timer.start();
        timer.start();
        assertEquals(0, executor.getQueue().size());
    }
}
