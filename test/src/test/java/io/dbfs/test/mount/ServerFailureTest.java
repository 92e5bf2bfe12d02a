package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Digests;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server of the default system is killed while a program works. No call fails, and no data is lost. */
@Timeout(300)
final class ServerFailureTest {
    /**
     * Writes until the server has been killed and for two more rounds, then reads everything back. The argument is a
     * local directory for the signals between the program and the test.
     */
    @SuppressWarnings("InlineFormatString") // The text is too long for its method.
    private static final String WORK = """
            round=0
            work() {
              round=$((round + 1))
              head -c 12000000 /dev/urandom | tee big-$round | sha256sum | sed "s/-/big-$round/" >> sums
              for f in $(seq 1 20); do echo "$round $f" > small-$round-$f; sha256sum small-$round-$f >> sums; done
              mv big-$round moved-$round; sed -i "s/big-$round/moved-$round/" sums
            }
            work
            touch '%1$s/started'
            until [ -e '%1$s/killed' ]; do work; done
            work; work
            sync sums
            sha256sum -c --quiet sums
            """;

    private static Deployment system;
    private static MountProcess writer;

    @TempDir
    Path signals;

    @BeforeAll
    static void mount() throws IOException {
        system = DefaultSystem.get();
        // A mount that reads the chunk files of its own host would hardly notice a dead node.
        writer = system.anotherMount("writer", "read_host_files=false");
    }

    @AfterAll
    static void unmount() {
        writer.close();
    }

    @Test
    void programsContinueWhenAStorageNodeIsKilled() throws IOException {
        workWhileKilling(system::followingNode);
    }

    @Test
    void programsContinueWhenTheClusterLeaderIsKilled() throws IOException {
        workWhileKilling(system::leadingNode);
    }

    @Test
    void programsContinueWhenTheSupernodeLeaderIsKilled() throws IOException {
        workWhileKilling(system::leadingSupernode);
    }

    private void workWhileKilling(Supplier<ServerProcess> victim) throws IOException {
        Path directory = Files.createTempDirectory(writer.path(), "failure");
        CompletableFuture<String> work = Concurrently.supply(() -> Shell.run(directory, WORK.formatted(signals)));
        try {
            Await.until(
                    "the program has started",
                    Duration.ofMinutes(1),
                    () -> Files.exists(signals.resolve("started")) || work.isDone());
            victim.get().kill();
            Files.createFile(signals.resolve("killed"));
            work.join();
        } finally {
            system.restart();
        }
        // The other mount has never read these files, so it has nothing in its caches.
        Path onOtherMount = system.mount().resolve(directory.getFileName());
        assertEquals(Digests.ofTree(directory), Digests.ofTree(onOtherMount));
        Shell.run(onOtherMount, "sha256sum -c --quiet sums && rm -r \"$PWD\"");
    }
}
