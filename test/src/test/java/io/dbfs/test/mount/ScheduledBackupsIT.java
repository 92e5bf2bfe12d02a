package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.common.FileTrees;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Digests;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A system with TLS backs itself up on every supernode host, and is restored from the backups of one of them. */
@Timeout(600)
final class ScheduledBackupsIT {
    private static final Duration WITHIN = Duration.ofMinutes(2);
    private static final int KEEP = 2;

    @TempDir
    Path scratch;

    @Test
    void aSystemThatLostAllMetadataAndAHostIsRestoredFromAScheduledBackup() throws IOException {
        try (Deployment system = Deployment.start(scratch, 3, 3)) {
            Shell.run(
                    system.mount(),
                    "mkdir d; echo small >d/small; head -c 3000000 /dev/urandom >d/large; sync d/* d .");
            String expected = Digests.ofTree(system.mount());
            for (String address : system.supernodeAddresses()) {
                ServerProcess supernode = system.supernode(address);
                supernode.stop();
                Files.writeString(
                        configuration(supernode),
                        "backup_interval: 2s\nbackup_keep: " + KEEP + "\n",
                        StandardOpenOption.APPEND);
                system.restart();
            }
            awaitAll(system, "has rotated its backups", listed -> {
                JsonArray backups = listed.getAsJsonArray("backups");
                return backups.size() == KEEP && !path(backups, 0).contains("/000001-");
            });

            List.of("main1", "main2", "main3").forEach(name -> system.node(name).kill());
            awaitAll(
                    system,
                    "reports the cluster",
                    listed -> listed.get("failure").getAsString().contains("cluster main"));
            JsonArray backups = list(system).get(2).getAsJsonArray("backups");
            assertEquals(KEEP, backups.size());
            String backup = path(backups, KEEP - 1);
            assertTrue(dbfs(system, "backup", "list").contains(backup));

            system.killEverything();
            FileTrees.delete(scratch.resolve("supernode1"));
            assertTrue(dbfs(system, "backup", "verify", backup).contains("files: 2,"));
            for (ServerProcess server : system.servers()) {
                FileTrees.delete(scratch.resolve(server.name()).resolve("raft"));
                FileTrees.delete(scratch.resolve(server.name()).resolve("state"));
                dbfs(system, "backup", "restore", backup, configuration(server).toString());
            }
            system.startEverything();

            assertEquals(expected, Digests.ofTree(system.mount()));
            awaitAll(
                    system,
                    "creates backups again",
                    listed -> listed.get("state").getAsString().equals("ok")
                            && listed.getAsJsonArray("backups").size() == KEEP
                            && !listed.toString().contains(backup));
        }
    }

    private Path configuration(ServerProcess server) {
        return scratch.resolve(server.name() + ".yaml");
    }

    private static String path(JsonArray backups, int index) {
        return backups.get(index).getAsJsonObject().get("path").getAsString();
    }

    private static void awaitAll(Deployment system, String what, Predicate<JsonObject> condition) {
        Await.until(
                "each supernode process " + what,
                WITHIN,
                () -> list(system).stream().filter(condition).count() == 3);
    }

    private static List<JsonObject> list(Deployment system) {
        return dbfs(system, "backup", "list", "--json")
                .lines()
                .map(line -> JsonParser.parseString(line).getAsJsonObject())
                .toList();
    }

    private static String dbfs(Deployment system, String... arguments) {
        DbfsCommand.Result result = system.dbfs(arguments);
        assertEquals(0, result.status(), result::err);
        return result.out();
    }
}
