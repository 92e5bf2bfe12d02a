package io.dbfs.daemon.rehearsal;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.AccessTimes;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.kernel.KernelRehearsal;
import io.dbfs.natives.ThreadPriority;
import io.dbfs.rpc.Channels;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what programs do most, on a filesystem of its own whose servers are fakes in this process. The JVM compiles the code by it, which
 * would otherwise make the first operations of a mount several times slower.
 */
public final class Rehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);

    /** Methods are compiled after 40 calls, see scripts/lib/jvm.sh; loops later. */
    private static final int DIRECTORIES = 3;

    private static final int FILES = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Rehearsal() {}

    /** Begins at the lowest priority, and returns at once. */
    public static void start() {
        DaemonThreads.start("rehearsal", () -> {
            ThreadPriority.lower();
            try {
                run();
            } catch (RuntimeException e) {
                LOG.warn("warm-up failed, so the first operations on this mount will be slower", e);
            }
        });
    }

    /** Lists {@value #DIRECTORIES} directories, then reads, writes, renames and removes {@value #FILES} small files. Returns when that is done. */
    static void run() {
        try (DbfsFileSystem fileSystem =
                        DbfsFileSystem.connect(config(), new Channels(SampleLeases.addTo(SampleSystem.replies())));
                KernelRehearsal kernel = new KernelRehearsal(fileSystem.tracked(), MountOptions.DEFAULTS)) {
            long directory = 0;
            for (int number = 1; number <= DIRECTORIES; number++) {
                directory = kernel.lookup(fileSystem.root().value(), SampleSystem.directory(number));
                require("entries", SampleSystem.FILES + 2, kernel.list(directory));
            }
            for (int number = 0; number < FILES; number++) {
                long file = kernel.lookup(directory, SampleSystem.file(number));
                require("bytes", SampleSystem.FILE_BYTES, kernel.read(file, SampleSystem.FILE_BYTES));
            }
            for (int number = 0; number < FILES; number++) {
                kernel.write(directory, SampleSystem.file(SampleSystem.FILES + number), SampleSystem.FILE_BYTES);
            }
            // By now the directory is leased.
            for (int number = 0; number < FILES; number++) {
                String name = SampleSystem.file(SampleSystem.FILES + FILES + number);
                require("inodes", 0, kernel.lookup(directory, name));
                kernel.rename(directory, SampleSystem.file(number), name);
                kernel.unlink(directory, name);
                kernel.makeAndRemove(directory, name);
            }
        }
    }

    private static MountConfig config() {
        return new MountConfig(
                List.of(SampleSystem.ADDRESS),
                "",
                "",
                "",
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                TIMEOUT,
                Duration.ofSeconds(1),
                MountConfig.BUFFER_BYTES_MIN,
                MountConfig.BUFFER_BYTES_MIN,
                MountConfig.BUFFER_BYTES_MIN,
                MountConfig.BUFFER_BYTES_MIN,
                false,
                AccessTimes.NEVER,
                AccessTimes.NEVER,
                MountConfig.SHIP_DELAY);
    }

    private static void require(String what, long expected, long actual) {
        if (actual != expected) {
            throw new IllegalStateException(actual + " " + what + " (expected: " + expected + ")");
        }
    }
}
