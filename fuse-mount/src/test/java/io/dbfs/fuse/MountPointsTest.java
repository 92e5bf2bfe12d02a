package io.dbfs.fuse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.fuse.libfuse.KilledDaemons;
import io.dbfs.fuse.libfuse.Unmounter;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.fuse.mount.Mounts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MountPointsTest {
    @TempDir
    Path temporary;

    @BeforeEach
    void needDevice() {
        assumeTrue(Files.exists(Path.of("/dev/fuse")), "no /dev/fuse here: nothing can be mounted");
    }

    @Test
    void aMissingMountPointIsNamed() {
        assertEquals(
                "mount point " + temporary.resolve("missing") + " does not exist; create it with: mkdir -p "
                        + temporary.resolve("missing"),
                refusal(temporary.resolve("missing")));
        assertEquals(
                "mount point " + temporary.resolve("a/b") + " does not exist; create it with: mkdir -p "
                        + temporary.resolve("a/b"),
                refusal(temporary.resolve("a/b")));
    }

    @Test
    void aFileIsNoMountPoint() throws IOException {
        Path file = Files.createFile(temporary.resolve("file"));
        assertEquals("mount point " + file + " is not a directory", refusal(file));
    }

    @Test
    void aMountPointHoldsNothing() throws IOException {
        Files.createFile(temporary.resolve("file"));
        assertEquals("mount point " + temporary + " is not empty", refusal(temporary));
    }

    @Test
    void aPersistentMountCoversFilesWithEitherAdapter() throws IOException {
        Files.createFile(temporary.resolve("file"));
        for (Adapter adapter : Adapter.values()) {
            MountOptions options = MountOptions.DEFAULTS.withAdapter(adapter);
            try (Mount mount = Mounts.mountPersistently(
                    new MemoryFileSystem(0, false),
                    temporary,
                    options,
                    new CallTimes(System::nanoTime),
                    KeptStore.NONE)) {
                assertEquals(Optional.of(MountPoints.DBFS), MountPoints.typeAt(temporary));
                Mounts.unmount(temporary, false);
                mount.awaitUnmounted();
            }
        }
    }

    @Test
    void aMountPointInUseIsRefused() throws Exception {
        Path directory = Files.createDirectory(temporary.resolve("directory"));
        try (Mount mount = Mounts.mount(new MemoryFileSystem(0, false), directory, MountOptions.DEFAULTS)) {
            assertEquals(directory + " is mounted already (fuse.dbfs)", refusal(directory));
            Mounts.unmount(directory, false);
            mount.awaitUnmounted();
        }
        assertEquals("nothing is mounted at " + directory, unmountRefusal(directory));
    }

    @Test
    void whatAKilledProcessLeftBehindIsCleared() throws Exception {
        Path directory = Files.createDirectory(temporary.resolve("directory"));
        Process process = MountProgram.start(directory);
        process.destroyForcibly();
        assertTrue(process.waitFor(10, TimeUnit.SECONDS));
        assertEquals(directory, MountPoints.prepare(directory, MountOptions.DEFAULTS));
        assertFalse(MountPoints.clearDeadMount(directory));
    }

    @Test
    void programsThatWaitForADaemonThatCannotExitAreReleased() throws Exception {
        Path directory = Files.createDirectory(temporary.resolve("directory"));
        Process daemon = MountProgram.start(directory, MountProgram.STUCK);
        Process program = new ProcessBuilder("sh", "-c", "echo text >$0; cat $0", directory + "/file").start();
        try {
            assertEquals(
                    MountProgram.STUCK,
                    daemon.inputReader(StandardCharsets.UTF_8).readLine());
            daemon.toHandle().destroyForcibly();
            while (KilledDaemons.devices().isEmpty() || threadsOf(daemon) > 2) {
                assertFalse(daemon.waitFor(10, TimeUnit.MILLISECONDS), "the daemon was not stuck");
            }
            assertTrue(program.isAlive());

            assertEquals(directory, MountPoints.prepare(directory, MountOptions.DEFAULTS));

            assertTrue(program.waitFor(1, TimeUnit.MINUTES));
            assertTrue(daemon.waitFor(1, TimeUnit.MINUTES));
            assertEquals(1, program.exitValue());
        } finally {
            daemon.destroyForcibly();
            Unmounter.of(directory).force();
        }
    }

    /** Includes a main thread that has exited. */
    private static long threadsOf(Process process) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            return threads.count();
        }
    }

    private static String refusal(Path mountPoint) {
        return String.valueOf(
                assertThrows(MountException.class, () -> MountPoints.prepare(mountPoint, MountOptions.DEFAULTS))
                        .getMessage());
    }

    private static String unmountRefusal(Path mountPoint) {
        return String.valueOf(assertThrows(MountException.class, () -> Mounts.unmount(mountPoint, false))
                .getMessage());
    }
}
