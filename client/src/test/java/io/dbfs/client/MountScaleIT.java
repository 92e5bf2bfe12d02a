package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large workloads under the budget of the smallest default heap. */
final class MountScaleIT {
    private static final long HEAP_BYTES = 160L << 20;

    private final HeapBudget budget = HeapBudget.forHeap(HEAP_BYTES);
    private TestSystem system;
    private TestMount mount;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        system.useBudget(budget);
        // A commit of so many extents takes long on a busy host.
        mount = system.patientMount(Duration.ofMinutes(5));
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void aFileOfAMillionExtentsIsWrittenAndRead() {
        byte[] expected = new byte[2 * 1_000_000 - 1];
        Fd fd = mount.create("fragmented");
        for (int at = 0; at < expected.length; at += 2) {
            expected[at] = (byte) (at | 1);
            mount.write(fd, at, new byte[] {expected[at]});
        }
        mount.fsync(fd);

        for (int at = 0; at < expected.length; at += 1 << 20) {
            int end = Math.min(expected.length, at + (1 << 20));
            assertArrayEquals(Arrays.copyOfRange(expected, at, end), mount.read(fd, at, 1 << 20));
            assertTrue(budget.cachedBytes() <= HEAP_BYTES / 12, budget.cachedBytes() + " bytes");
        }
        mount.close(fd);
        Await.until("compaction makes progress", () -> system.chunksOf(fd.inode()) > 0);
    }
}
