package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;

/** A process that is stopped (SIGSTOP) keeps its connections and answers nothing: programs go on, and fsync tells the truth. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
final class StoppedProcessIT {
    private static final int FILE_BYTES = 3 << 20;
    private static final int ROUNDS = 6;

    /** Too many to be inline, too few to be sent before the fsync. */
    private static final int UNSENT_BYTES = 48 << 10;
    /** Else a mount on the nodes' host would hardly miss them. */
    private static final String FROM_NODES = "read_host_files=false";

    /** The line of an operation that failed, by which others that belong to it are found. */
    private static final Pattern FAILED =
            Pattern.compile("\"operation\":\"[0-9a-f]{16}\",\"message\":\"FSYNC of inode \\S+ failed");

    private final byte[] bytes = new byte[FILE_BYTES];

    private final Deployment deployment = DefaultSystem.get();

    private String longest = "nothing";
    private long longestNanos;

    private interface Step {
        void run() throws IOException;
    }

    @AfterEach
    void resume() {
        deployment.servers().forEach(ServerProcess::resume);
        deployment.awaitHealthy();
    }

    @Test
    void programsGoOnWhileAnyOneProcessIsStopped(TestReporter reporter) throws IOException {
        try (MountProcess mount = deployment.anotherMount("working", FROM_NODES)) {
            Path directory = Files.createTempDirectory(mount.path(), "test");
            workWhileStopped("following node", directory, deployment.followingNode(), reporter);
            workWhileStopped("leading node", directory, deployment.leadingNode(), reporter);
            workWhileStopped("leading supernode", directory, deployment.leadingSupernode(), reporter);
        }
    }

    @Test
    void fsyncFailsWhenOneNodeIsLeftOfTheTwoThatMustStore() throws IOException {
        try (MountProcess mount =
                        deployment.anotherMount("impatient", FROM_NODES, "operation_timeout=5s", "log_format=json");
                FileChannel channel = create(mount.path().resolve("left-alone"))) {
            channel.write(ByteBuffer.wrap(bytes));
            List<ServerProcess> followers = deployment.followingNodes();
            followers.forEach(ServerProcess::pause);
            try {
                // The first bytes are durable: the child process that sent the signal closed the file.
                channel.write(ByteBuffer.wrap(bytes, 0, UNSENT_BYTES));
                assertThrows(IOException.class, () -> channel.force(true));
            } finally {
                followers.forEach(ServerProcess::resume);
            }
            String log = mount.process().log();
            assertTrue(FAILED.matcher(log).find(), log);
        }
    }

    private static FileChannel create(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    private void workWhileStopped(String what, Path directory, ServerProcess victim, TestReporter reporter)
            throws IOException {
        longestNanos = 0;
        for (int round = 0; round < ROUNDS; round++) {
            new SplittableRandom(round).nextBytes(bytes);
            Path file = directory.resolve(what.replace(' ', '-') + round);
            try (FileChannel channel = create(file)) {
                timed("write", () -> channel.write(ByteBuffer.wrap(bytes)));
                if (round == 0) {
                    victim.pause();
                }
                timed("fsync", () -> channel.force(true));
            }
            timed("read", () -> assertArrayEquals(bytes, Files.readAllBytes(file)));
            timed("rename", () -> Files.move(file, file.resolveSibling(file.getFileName() + "-done")));
        }
        victim.resume();
        reporter.publishEntry(
                "longest operation, " + what + " stopped",
                longest + " " + TimeUnit.NANOSECONDS.toMillis(longestNanos) + " ms");
        assertTrue(longestNanos < Duration.ofSeconds(30).toNanos(), longest + " took " + longestNanos + " ns");
        deployment.awaitHealthy();
    }

    private void timed(String operation, Step step) throws IOException {
        long start = System.nanoTime();
        step.run();
        long took = System.nanoTime() - start;
        if (took > longestNanos) {
            longestNanos = took;
            longest = operation;
        }
    }
}
