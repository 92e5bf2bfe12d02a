package io.dbfs.test.space;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Digests;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
final class SnapshotsInBackupsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path scratch;

    @Test
    void theSnapshotOfABackupKeepsFilesThatWereDeletedSinceAndLaterSnapshotsAreDiscarded() throws IOException {
        try (Deployment system = Deployment.start(scratch, 1, 3)) {
            Shell.run(
                    system.mount(),
                    "mkdir d; echo small > d/small; head -c 3000000 /dev/urandom > d/large; sync d/* d .");
            String expected = Digests.ofTree(system.mount().resolve("d"));
            String backup = scratch.resolve("backup").toString();
            dbfs(system, "backup", "create", backup);
            Shell.run(system.mount(), "rm -r d; sync .");
            Await.until(
                    "only the snapshot holds the data",
                    PATIENCE,
                    () -> figures(system).getSnapshotBytes() == 6_000_000);
            dbfs(system, "snapshot", "create", "later");

            // The clusters keep their state, which has a snapshot that the restored supernode does not know.
            system.killEverything();
            dbfs(
                    system,
                    "backup",
                    "restore",
                    "--replace",
                    backup,
                    scratch.resolve("supernode1.yaml").toString());
            system.startEverything();
            Await.until(
                    "the cluster has discarded the later snapshot",
                    PATIENCE,
                    () -> figures(system).getEpochsCount() == 1);
            assertRestorable(system, expected);

            system.killEverything();
            for (ServerProcess server : system.servers()) {
                dbfs(
                        system,
                        "backup",
                        "restore",
                        "--replace",
                        backup,
                        scratch.resolve(server.name() + ".yaml").toString());
            }
            system.startEverything();
            assertRestorable(system, expected);
        }
    }

    private static void assertRestorable(Deployment system, String expected) throws IOException {
        JsonArray snapshots = JsonParser.parseString(dbfs(system, "snapshot", "list", "--json"))
                .getAsJsonObject()
                .getAsJsonArray("snapshots");
        assertEquals(1, snapshots.size());
        JsonObject snapshot = snapshots.get(0).getAsJsonObject();
        assertTrue(snapshot.get("expires").isJsonNull());
        assertEquals(
                expected,
                Digests.ofTree(system.mount()
                        .resolve("d/.snapshots")
                        .resolve(snapshot.get("name").getAsString())));
        dbfs(system, "snapshot", "create", "again");
    }

    private static ClusterFigures figures(Deployment system) {
        return system.status().getClusters(0).getFigures();
    }

    private static String dbfs(Deployment system, String... arguments) {
        DbfsCommand.Result result = system.dbfs(arguments);
        assertEquals(0, result.status(), result::err);
        return result.out();
    }
}
