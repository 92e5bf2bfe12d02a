package io.dbfs.test.mount;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.PairStatus;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.SyncedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a program that syncs each record notices when parts of the system are lost, or taken out by an administrator. Makes the table in
 * docs/performance.md: {@code scripts/benchmarks/outages}.
 */
@Tag("long")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class OutagesIT {
    /** Written before and after each outage. */
    private static final int RECORDS = 50;

    private static final Duration COPIED = Duration.ofMinutes(5);

    private static final Path TABLE = Path.of("target", "outages.md");

    @TempDir
    Path scratch;

    private final List<String> table = new ArrayList<>();

    /** A system, the program that writes to it, and a mount that reads what it wrote. */
    private record Scene(Deployment system, SyncedWriter writer, Path anotherMount) {}

    @Test
    void nothingAcknowledgedIsLostAndNoCallFails() throws IOException {
        Path outside = Files.createDirectory(scratch.resolve("outside"));
        try (Deployment system = Deployment.start(scratch, 3, List.of("first"), 3);
                MountProcess reader = system.anotherMount("reader");
                SyncedWriter writer = SyncedWriter.start(system.mount(), outside)) {
            play(new Scene(system, writer, reader.path()));
            assertEquals("", writer.stop());
            try (MountProcess fresh = system.anotherMount("fresh")) {
                assertEquals(0, writer.lostBytes(fresh.path()));
            }
        }
        table.add(0, "| Event | Longest pause | Bytes lost |");
        table.add(1, "|---|---|---|");
        Files.createDirectories(TABLE.getParent());
        Files.write(TABLE, table);
    }

    /** What an administrator or a failure does. */
    @FunctionalInterface
    private interface Outage {
        void begin() throws IOException;
    }

    private void play(Scene scene) throws IOException {
        Deployment system = scene.system;
        outage(scene, "No failure", () -> {});
        outage(scene, "A storage node is killed", () -> system.followingNode().kill());
        outage(scene, "A cluster's leader is killed", () -> system.leadingNode().kill());
        outage(scene, "A node is stopped cleanly", () -> system.followingNode().stop());
        outage(
                scene,
                "The supernode's leader is killed",
                () -> system.leadingSupernode().kill());
        outage(scene, "A node is drained", () -> dbfs(system, "node", "drain", "first2"));
        outage(scene, "The drain is cancelled", () -> dbfs(system, "node", "undrain", "first2"));
        outage(scene, "A node is killed during maintenance", () -> {
            dbfs(system, "node", "maintenance", "first3", "--for", "1h");
            system.node("first3").kill();
        });
        outage(scene, "The maintenance ends", () -> dbfs(system, "node", "maintenance", "first3", "--end"));
        outage(scene, "All nodes scrub their chunks", () -> dbfs(system, "scrub", "start"));
        outage(
                scene,
                "Metadata is backed up",
                () -> dbfs(system, "backup", "create", scratch.resolve("backup").toString()));
        String added = system.startSupernode("added");
        Await.until(
                "the supernode's new process runs",
                COPIED,
                () -> system.supernode(added).log().contains("listening"));
        outage(scene, "A supernode process is added", () -> dbfs(system, "supernode", "add", added));
        outage(
                scene,
                "A supernode process is removed",
                () -> dbfs(
                        system,
                        "supernode",
                        "remove",
                        system.supernodeAddresses().get(0)));
        outage(scene, "A synchronous mirror is added", () -> {
            dbfs(system, "cluster", "mirror", "first", "second", "--mode", "sync");
            system.startCluster("second", 3);
        });
        Await.until("the mirror has everything", COPIED, () -> isMirrored(system));
        outage(scene, "All nodes are killed, then `dbfs cluster fail`", () -> {
            system.servers().stream()
                    .filter(server -> server.name().startsWith("first"))
                    .forEach(ServerProcess::kill);
            dbfs(system, "cluster", "fail", "first");
        });
        Await.until("the cluster has what changed meanwhile", COPIED, () -> isMirrored(system));
        outage(scene, "Failback with `dbfs cluster recover`", () -> dbfs(system, "cluster", "recover", "first"));
    }

    private static boolean isMirrored(Deployment system) {
        return system.status().getClustersList().stream()
                .map(ClusterStatus::getPair)
                .anyMatch(PairStatus::getInSync);
    }

    /** Does it while the program writes, and puts everything right again. */
    private void outage(Scene scene, String what, Outage outage) throws IOException {
        scene.writer.awaitRecords(RECORDS);
        int first = scene.writer.records();
        outage.begin();
        scene.system.restart();
        scene.writer.awaitRecords(RECORDS);
        long lost = scene.writer.lostBytes(scene.anotherMount);
        table.add("| %s | %.1f s | %d |"
                .formatted(what, scene.writer.longestPause(first).toMillis() / 1000.0, lost));
        System.out.println(table.get(table.size() - 1));
    }

    private static void dbfs(Deployment system, String... arguments) {
        DbfsCommand.Result result = system.dbfs(arguments);
        assertEquals(0, result.status(), result.err());
    }
}
