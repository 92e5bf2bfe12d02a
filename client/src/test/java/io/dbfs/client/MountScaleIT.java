package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Large workloads under the budget of the smallest default heap. */
final class MountScaleIT {
    private static final long HEAP_BYTES = 160L << 20;
    private static final int SERVER_BYTES_PER_LOCK = 400;

    private final HeapBudget budget = HeapBudget.forHeap(HEAP_BYTES);
    private TestSystem system;
    private TestMount mount;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        system.useBudget(budget);
        mount = system.patientMount();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void openAndLockedFilesUseNoMoreHeapThanTheyAreCharged() throws JMException {
        List<Fd> open = new ArrayList<>();
        for (int i = 0; i < 4_000; i++) {
            Fd fd = mount.create("file" + i);
            mount.write(fd, 0, new byte[10]);
            FileSystem.Lock lock = new FileSystem.Lock(false, true, 0, 0, 1);
            mount.fileSystem
                    .lock(new FileSystem.LockOwner(fd.inode(), fd.handle(), 1), lock, false)
                    .ask(Caller.ROOT)
                    .join();
            open.add(fd);
        }
        mount.fileSystem.sync(Caller.ROOT);
        long charged = budget.reservedBytes() + budget.cachedBytes();
        long usedWhileOpen = usedHeap();

        open.forEach(mount::close);

        long freed = usedWhileOpen - usedHeap();
        assertTrue(freed > charged / 2, "only " + freed + " bytes were freed");
        // The servers run in this JVM, and free their records of the locks as well.
        assertTrue(
                freed <= charged + (long) open.size() * SERVER_BYTES_PER_LOCK,
                freed + " bytes were freed, and " + charged + " were charged");
        Await.until("nothing is charged", () -> budget.reservedBytes() + budget.cachedBytes() == 0);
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
    }

    /**
     * Returns the size of all live objects. The serial collector leaves dead objects in place as filler arrays, except in every fourth
     * full collection (MarkSweepAlwaysCompactCount).
     */
    private static long usedHeap() throws JMException {
        long least = Long.MAX_VALUE;
        for (int collection = 0; collection < 4; collection++) {
            least = Math.min(least, bytesAfterCollection());
        }
        return least;
    }

    /** Unlike the free memory, a histogram does not depend on what other threads allocate after the collection. */
    private static long bytesAfterCollection() throws JMException {
        String histogram = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "gcClassHistogram",
                        new Object[] {new String[0]},
                        new String[] {String[].class.getName()})
                .toString()
                .strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    }
}
