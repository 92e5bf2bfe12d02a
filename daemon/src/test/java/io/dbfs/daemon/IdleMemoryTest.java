package io.dbfs.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class IdleMemoryTest {
    private long unusedBytes;
    private final AtomicInteger released = new AtomicInteger();
    private final IdleMemory memory = new IdleMemory(() -> unusedBytes, released::incrementAndGet);

    @Test
    void releasesOnceAfterWorkAndNotDuringIt() {
        for (int work = 1; work <= 2; work++) {
            System.gc();
            memory.releaseIfIdle();
            System.gc();
            memory.releaseIfIdle();
            assertEquals(work - 1, released.get());
            memory.releaseIfIdle();
            assertEquals(work, released.get());
            memory.releaseIfIdle();
            memory.releaseIfIdle();
            assertEquals(work, released.get());
        }
    }

    @Test
    void releasesBuffersThatFellOutOfUseDuringWork() {
        System.gc();
        unusedBytes = 1;
        memory.releaseIfIdle();
        assertEquals(1, released.get());
    }
}
