package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.task.WorkBackoff.Work;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WorkBackoffTest {
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private final WorkBackoff backoff = new WorkBackoff(nanos::get);

    @Test
    void eachFailureDoublesTheDelayUpToMinutes() {
        Duration delay = WorkBackoff.FIRST;
        for (int times = 1; times <= 100; times++) {
            assertEquals(times, backoff.failed(Work.copy(new ChunkId(1))));
            pass(delay.minusNanos(1));
            assertFalse(backoff.isDue(Work.copy(new ChunkId(1))));
            pass(Duration.ofNanos(1));
            assertTrue(backoff.isDue(Work.copy(new ChunkId(1))));
            delay = delay.multipliedBy(2).compareTo(WorkBackoff.MAX) < 0 ? delay.multipliedBy(2) : WorkBackoff.MAX;
        }
    }

    @Test
    void otherWorkIsNotHeldUp() {
        backoff.failed(Work.copy(new ChunkId(1)));
        assertTrue(backoff.isDue(Work.copy(new ChunkId(2))));
        assertTrue(backoff.isDue(Work.compact(new InodeId(1))));
        assertTrue(backoff.isDue(Work.verify(new ChunkId(1), 1)));
    }

    @Test
    void successForgetsTheFailures() {
        backoff.failed(Work.copy(new ChunkId(1)));
        backoff.failed(Work.copy(new ChunkId(1)));
        assertEquals(2, backoff.succeeded(Work.copy(new ChunkId(1))));
        assertTrue(backoff.isDue(Work.copy(new ChunkId(1))));
        assertEquals(0, backoff.failures(Work.copy(new ChunkId(1))));
    }

    @Test
    void aNodesReturnMakesEverythingDueAndFailuresStayCounted() {
        backoff.failed(Work.copy(new ChunkId(1)));
        backoff.retryAll();
        assertTrue(backoff.isDue(Work.copy(new ChunkId(1))));
        assertEquals(1, backoff.failures(Work.copy(new ChunkId(1))));
    }

    @Test
    void memoryIsBounded() {
        for (long chunk = 0; chunk <= WorkBackoff.ENTRIES_MAX; chunk++) {
            backoff.failed(Work.copy(new ChunkId(chunk)));
        }
        assertEquals(0, backoff.failures(Work.copy(new ChunkId(0))));
        assertEquals(1, backoff.failures(Work.copy(new ChunkId(WorkBackoff.ENTRIES_MAX))));
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }
}
