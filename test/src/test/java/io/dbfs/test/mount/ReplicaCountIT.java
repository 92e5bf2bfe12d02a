package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Digests;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands that change the number of replicas, on three hosts. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
final class ReplicaCountIT {
    @TempDir
    Path scratch;

    @Test
    void clustersAndDirectoriesChangeTheirReplicas() throws IOException {
        try (Deployment deployment = Deployment.startOnSeparateHosts(scratch, 3)) {
            Path mounted = deployment.mount();
            Shell.run(
                    mounted,
                    "mkdir -p d/e && for f in usual d/e/old; do head -c 500000 /dev/urandom > $f; sync $f; done");
            expect(deployment, 1, "4 replicas need 4 hosts", "cluster set main --replicas 4");
            expect(deployment, 1, "cluster main has nodes on 3 hosts", "policy set /d --replicas 4");
            expect(deployment, 1, "confirm with --yes", "policy set /d --replicas 1 --recursive");

            expect(deployment, 0, "1 file and all new files", "policy set /d --replicas 1 --recursive --yes");
            Shell.run(mounted, "head -c 500000 /dev/urandom > d/e/new && sync d/e/new");
            String expected = Digests.ofTree(mounted);
            expect(deployment, 0, "keeps 3 replicas", "cluster set main --replicas 3");
            ServerProcess leader = deployment.leadingNode();
            leader.kill();
            leader.start();
            awaitChunks(deployment, 0, 2, 0, 1);
            expect(deployment, 0, "set to 1 replica", "why /d/e/old");
            expect(deployment, 0, "new files get 1 replica", "policy show /d/e");

            expect(deployment, 1, "from 3 to 2 replicas", "cluster set main --replicas 2");
            expect(deployment, 0, "keeps 2 replicas", "cluster set main --replicas 2 --yes");
            expect(deployment, 0, "2 files", "policy set /d --replicas default --recursive");
            awaitChunks(deployment, 0, 0, 3);
            deployment.remount();
            assertEquals(expected, Digests.ofTree(mounted));
        }
    }

    /** Waits for these numbers of chunks with no replica, one replica, and so on. */
    private static void awaitChunks(Deployment deployment, long... counts) {
        List<Long> expected = Arrays.stream(counts).boxed().toList();
        Await.until(
                "chunks by replicas are " + expected,
                Duration.ofMinutes(2),
                () -> deployment.status().getClustersList().stream()
                        .anyMatch(cluster ->
                                cluster.getFigures().getChunksByCopiesList().equals(expected)));
    }

    private static void expect(Deployment deployment, int status, String text, String command) {
        DbfsCommand.Result result = deployment.dbfs(command.split(" "));
        String output = result.out() + result.err();
        assertEquals(status, result.status(), output);
        assertTrue(output.contains(text), output);
    }
}
