package io.dbfs.fuse;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.fuse.mount.Mounts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A process that serves an in-memory filesystem until it is unmounted or killed. Arguments: the mount point, and optionally {@link #STUCK}. */
final class MountProgram {
    /** The first mkdir never returns, and a thread waits in the kernel for its lock. Printed when that has happened. */
    static final String STUCK = "stuck";

    private static final String MOUNTED = "mounted";

    private MountProgram() {}

    public static void main(String[] arguments) {
        MemoryFileSystem fileSystem = new MemoryFileSystem(1_000_000_000, false);
        try (Mount mount = Mounts.mount(
                arguments.length > 1 ? stuckInMkdir(fileSystem) : fileSystem,
                Path.of(arguments[0]),
                MountOptions.DEFAULTS)) {
            System.out.println(MOUNTED);
            mount.awaitUnmounted();
        }
    }

    private static FileSystem stuckInMkdir(MemoryFileSystem fileSystem) {
        return new ForwardingFileSystem(fileSystem) {
            @Override
            public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
                Thread notice = new Thread(() -> fileSystem.kernelCache().invalidateEntry(parent, name), STUCK);
                notice.start();
                while (!isStuck()) {
                    LockSupport.parkNanos(1_000_000);
                }
                System.out.println(STUCK);
                while (true) {
                    LockSupport.park();
                }
            }
        };
    }

    private static boolean isStuck() {
        try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
            for (Path thread : threads.toList()) {
                if (Files.readString(thread.resolve("stat")).contains("(" + STUCK + ") D")) {
                    return true;
                }
            }
            return false;
        } catch (IOException threadHasExited) {
            return false;
        }
    }

    /** Starts the process; returns when it has mounted. */
    static Process start(Path mountPoint, String... mode) throws IOException {
        ProcessBuilder builder = java(MountProgram.class, mountPoint);
        builder.command().addAll(List.of(mode));
        Process process = builder.start();
        // Left open: the process continues to write to it.
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        StringBuilder seen = new StringBuilder();
        for (String line = output.readLine(); !MOUNTED.equals(line); line = output.readLine()) {
            if (line == null) {
                throw new IOException("the process ended without mounting: " + seen);
            }
            seen.append(line).append('\n');
        }
        return process;
    }

    /** A process that runs another test program with one argument. */
    static ProcessBuilder java(Class<?> program, Path argument) {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        argument.toString())
                .redirectErrorStream(true);
    }
}
