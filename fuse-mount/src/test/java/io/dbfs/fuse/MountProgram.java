package io.dbfs.fuse;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.fuse.mount.Mounts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A process that serves an in-memory filesystem until it is unmounted or killed. Arguments: the mount point, and optionally {@link #STUCK}. */
final class MountProgram {
    /** The first read never returns, and a thread waits in the kernel and cannot be killed. Printed when that has happened. */
    static final String STUCK = "stuck";

    private static final String MOUNTED = "mounted";

    private MountProgram() {}

    public static void main(String[] arguments) {
        MemoryFileSystem fileSystem = new MemoryFileSystem(1_000_000_000, false);
        Path mountPoint = Path.of(arguments[0]);
        try (Mount mount = Mounts.mount(
                arguments.length > 1 ? stuckInRead(fileSystem, mountPoint) : fileSystem,
                mountPoint,
                MountOptions.DEFAULTS)) {
            System.out.println(MOUNTED);
            mount.awaitUnmounted();
        }
    }

    /**
     * The thread waits for a request to its own mount. Once the daemon has read a request, no signal ends that wait. A real
     * daemon would wait for the lock of a page instead, but some kernels end that wait on SIGKILL.
     */
    private static FileSystem stuckInRead(MemoryFileSystem fileSystem, Path mountPoint) {
        return new ForwardingFileSystem(fileSystem) {
            @Override
            public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
                try {
                    Files.createDirectory(mountPoint.resolve(STUCK));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                throw new IllegalStateException("the request was answered");
            }

            @Override
            public Entry makeDirectory(Caller caller, InodeId parent, Name name, int mode) {
                System.out.println(STUCK);
                while (true) {
                    LockSupport.park();
                }
            }
        };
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
