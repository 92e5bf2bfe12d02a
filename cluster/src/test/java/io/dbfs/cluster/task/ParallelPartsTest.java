package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ParallelPartsTest {
    private final ExecutorService threads = Executors.newFixedThreadPool(ParallelParts.PARTS_MAX);

    @AfterEach
    void close() {
        threads.shutdown();
    }

    @Test
    void partsRunAtOnceAndTheirResultsComeInOrder() {
        CyclicBarrier all = new CyclicBarrier(ParallelParts.PARTS_MAX);
        try (ParallelParts<Integer> parts = new ParallelParts<>(threads)) {
            for (int i = 0; i < ParallelParts.PARTS_MAX; i++) {
                int number = i;
                parts.begin(() -> {
                    await(all);
                    return number;
                });
            }
            assertTrue(parts.isFull());
            for (int i = 0; i < ParallelParts.PARTS_MAX; i++) {
                assertEquals(i, parts.next());
            }
            assertTrue(parts.isEmpty());
        }
    }

    @Test
    void theFailureOfAPartIsThatOfTheTask() {
        try (ParallelParts<Integer> parts = new ParallelParts<>(threads)) {
            parts.begin(() -> {
                throw new FsException(Errno.ENOSPC);
            });
            parts.begin(() -> 2);
            assertEquals(
                    Errno.ENOSPC, assertThrows(FsException.class, parts::next).errno());
        }
    }

    @Test
    void nothingBeginsOnceTheThreadsHaveEnded() {
        threads.shutdown();
        try (ParallelParts<Integer> parts = new ParallelParts<>(threads)) {
            assertEquals(
                    Errno.EINTR,
                    assertThrows(FsException.class, () -> parts.begin(() -> 1)).errno());
        }
    }

    private static void await(CyclicBarrier all) {
        try {
            var _ = all.await(90, TimeUnit.SECONDS);
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new IllegalStateException("the parts do not run at once", e);
        }
    }
}
