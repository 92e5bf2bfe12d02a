package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcCounter;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the heap of a mount with its budget. The servers run in another JVM, because their background work changes the heap by megabytes. */
final class MountHeapIT {
    private final HeapBudget budget = HeapBudget.forHeap(160L << 20);
    private Process servers;
    private TestMount mount;

    /** Runs a system until the standard input ends, and writes its address to the given file. */
    static final class Servers {
        private Servers() {}

        public static void main(String[] arguments) throws IOException {
            try (TestSystem system = new TestSystem()) {
                Files.move(
                        Files.writeString(Path.of(arguments[0] + ".new"), system.supernodeAddress()),
                        Path.of(arguments[0]));
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Path address = directory.resolve("address");
        servers = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Servers.class.getName(),
                        address.toString())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Await.until(
                "the servers have started", Duration.ofMinutes(2), () -> Files.exists(address) || !servers.isAlive());
        // The caches of names and attributes are disabled, because they are not part of this budget.
        MountConfig config = TestSystem.config(
                Files.readString(address),
                /* hard= */ false,
                Duration.ZERO,
                Duration.ofHours(1),
                Duration.ofSeconds(20),
                16 << 20,
                Duration.ZERO);
        Channels channels = new Channels();
        mount = new TestMount(
                DbfsFileSystem.connect(config, channels, budget, KeptStore.NONE, Optional.empty(), MountTiming.DEFAULT),
                new LeaseClock(),
                new RpcCounter(),
                new ForegroundCalls(),
                channels.wire());
    }

    @AfterEach
    void stop() throws InterruptedException {
        try {
            mount.fileSystem.close();
        } finally {
            servers.destroyForcibly().waitFor();
        }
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
        assertTrue(freed <= charged, freed + " bytes were freed, and " + charged + " were charged");
        Await.until("nothing is charged", () -> budget.reservedBytes() + budget.cachedBytes() == 0);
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
