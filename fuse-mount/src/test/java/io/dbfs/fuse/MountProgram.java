package io.dbfs.fuse;

import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.mount.Mounts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A process that serves an in-memory filesystem until it is unmounted or killed. Arguments: the mount point, and optionally {@link #STUCK}. */
final class MountProgram {
    /** The first read never returns, and a thread waits in the kernel for the lock of its page. Printed when that has happened. */
    static final String STUCK = "stuck";

    /** The third argument of the write(2) that invalidates pages. A thread also waits in state D for memory. */
    private static final String NOTICE_BYTES = "0x28";

    private static final String MOUNTED = "mounted";

    private MountProgram() {}

    public static void main(String[] arguments) {
        MemoryFileSystem fileSystem = new MemoryFileSystem(1_000_000_000, false);
        try (Mount mount = Mounts.mount(
                arguments.length > 1 ? stuckInRead(fileSystem) : fileSystem,
                Path.of(arguments[0]),
                MountOptions.DEFAULTS)) {
            System.out.println(MOUNTED);
            mount.awaitUnmounted();
        }
    }

    private static FileSystem stuckInRead(MemoryFileSystem fileSystem) {
        return new ForwardingFileSystem(fileSystem) {
            @Override
            public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
                Thread notice = new Thread(() -> fileSystem.kernelCache().invalidateInode(inode, 0, 0), STUCK);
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
                if (Files.readString(thread.resolve("stat")).contains("(" + STUCK + ") D")
                        && Files.readString(thread.resolve("syscall"))
                                .matches("(?s)\\d+ \\S+ \\S+ " + NOTICE_BYTES + " .*")) {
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
