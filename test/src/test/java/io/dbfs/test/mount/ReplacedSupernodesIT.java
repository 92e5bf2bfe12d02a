package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.SupernodeStatus;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Digests;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The supernode grows, and its first process goes, while programs work on a mount that was only ever told of that one. */
@Tag("long")
@Timeout(value = 300, unit = TimeUnit.SECONDS)
final class ReplacedSupernodesIT {
    /** Fails on any error of any call. */
    private static final String WORK = """
            mkdir work && cd work
            for i in $(seq 1 100000); do
              file=file-$((i % 50))
              echo "$i" > new; sync new; mv new "$file"; test "$(cat "$file")" = "$i"
              test -e ../stop && exit 0
              touch ../started
            done
            """;

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path scratch;

    @Test
    void theFirstProcessIsReplacedAndNobodyNotices() throws IOException {
        try (Deployment deployment = Deployment.start(scratch, 1, 3)) {
            Path mounted = deployment.mount();
            String first = deployment.supernodeAddresses().get(0);
            CompletableFuture<String> work = Concurrently.supply(() -> Shell.run(mounted, WORK));
            deployment.awaitFile("started");

            String second = deployment.startSupernode("second");
            String third = deployment.startSupernode("third");
            add(second, first);
            add(third, first);
            Await.until("three processes vote", PATIENCE, () -> voters(deployment) == 3);
            dbfs("remove", first, "--supernodes", second);
            Await.until(
                    "the first one has noticed",
                    PATIENCE,
                    () -> deployment.supernode(first).log().contains("was removed from the supernode"));
            assertEquals(1, voters(deployment));
            deployment.supernode(first).stop();

            ServerProcess node = deployment.followingNode();
            node.stop();
            node.start();
            deployment.awaitHealthy();
            Shell.run(mounted, "touch stop");
            work.join();
            String expected = Digests.ofTree(mounted);
            try (MountProcess later = deployment.anotherMount("later")) {
                assertEquals(expected, Digests.ofTree(later.path()));
            }
        }
    }

    private static long voters(Deployment deployment) {
        return deployment.status().getSupernodesList().stream()
                .filter(SupernodeStatus::getVotes)
                .count();
    }

    /** Waits until the process answers. */
    private void add(String address, String known) {
        Await.until(
                address + " is added",
                PATIENCE,
                () -> dbfs("add", address, "--supernodes", known).contains(address));
    }

    private String dbfs(String... arguments) {
        List<String> all = new ArrayList<>(List.of("supernode"));
        all.addAll(List.of(arguments));
        DbfsCommand.Result result = DbfsCommand.runInProcess(scratch.resolve("security"), all.toArray(String[]::new));
        assertTrue(result.status() == 0, result.err());
        return result.out();
    }
}
