package io.dbfs.test.space;

import static io.dbfs.test.harness.TwoClusterSystem.dbfs;
import static io.dbfs.test.harness.TwoClusterSystem.snapshots;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.common.ExitCode;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.harness.TwoClusterSystem;
import io.dbfs.testing.Concurrently;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Snapshots of a system of processes with two clusters, TLS and directory leases. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
final class SnapshotsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Deployment deployment = TwoClusterSystem.get();
    private final Path mount = deployment.mount();

    /** Every test ends by showing that the history and its space go away. */
    @AfterEach
    void deleteEverything() {
        TwoClusterSystem.empty();
    }

    @Test
    void noSnapshotHasAStepWithoutItsPredecessorWhileLeadersAreKilled() throws Exception {
        Path directory = Files.createDirectory(mount.resolve("counter"));
        Map<String, String> files = oneFileInEachCluster(directory);
        List<String> clusters = List.of(files.get("east"), files.get("west"));
        Map<String, Long> syncedBefore = new LinkedHashMap<>();
        try (MountProcess other = deployment.anotherMount("other");
                CounterRelay relay = new CounterRelay(
                        directory.resolve(clusters.get(0)),
                        other.path().resolve("counter").resolve(clusters.get(1)))) {
            List<Supplier<ServerProcess>> victims =
                    List.of(() -> leader("east"), deployment::leadingSupernode, () -> leader("west"));
            for (Supplier<ServerProcess> victim : victims) {
                ServerProcess leader = victim.get();
                // The kill overlaps with the first snapshots, which may therefore fail.
                CompletableFuture<Void> killed = Concurrently.run(leader::kill);
                int wanted = syncedBefore.size() + 15;
                Await.until("15 more snapshots", PATIENCE.multipliedBy(2), () -> {
                    long synced = relay.awaitStep();
                    String name = "step" + synced;
                    if (deployment.dbfs("snapshot", "create", name).status() == 0) {
                        syncedBefore.put(name, synced);
                    }
                    return syncedBefore.size() >= wanted;
                });
                killed.join();
                leader.start();
                deployment.awaitHealthy();
            }
        }
        List<String> names = snapshots();
        assertTrue(names.containsAll(syncedBefore.keySet()));
        for (String name : names) {
            Path then = directory.resolve(".snapshots").resolve(name);
            long first = CounterRelay.read(then.resolve(clusters.get(0)));
            long second = CounterRelay.read(then.resolve(clusters.get(1)));
            long marker = CounterRelay.marker(then);
            String steps = name + ": " + first + ", " + second + ", " + marker;
            assertTrue(marker <= second && second <= first && first <= marker + 1, steps);
            assertTrue(marker >= syncedBefore.getOrDefault(name, 0L), steps);
        }
        dbfs("fsck");
    }

    private Map<String, String> oneFileInEachCluster(Path directory) {
        Map<String, String> files = new HashMap<>();
        Await.until("both clusters have a file", PATIENCE, () -> {
            Path file = Files.createTempFile(directory, "file", "");
            Shell.run(directory, "sync " + file.getFileName());
            files.put(
                    json("why", "/" + mount.relativize(file)).get("cluster").getAsString(),
                    file.getFileName().toString());
            return files.size() == 2;
        });
        return files;
    }

    private ServerProcess leader(String cluster) {
        return deployment.node(deployment.status().getClustersList().stream()
                .filter(candidate -> candidate.getName().equals(cluster))
                .flatMap(candidate -> candidate.getNodesList().stream()
                        .filter(node -> node.getAddress().equals(candidate.getLeader())))
                .findFirst()
                .orElseThrow()
                .getName());
    }

    @Test
    void noSnapshotHasAWriteWithoutAnEarlierChangeUnderALease() throws Exception {
        Path work = Files.createDirectory(mount.resolve("ordered"));
        Shell.run(work, "mkdir objects; echo > log; sync log");
        CompletableFuture<Shell.Result> writer =
                Concurrently.supply(() -> Shell.tryRun(work, Duration.ofMinutes(8), """
                n=0
                until [ -e stop ]; do n=$((n + 1)); echo > objects/$n && echo $n >> log || exit 1; done
                """));
        try {
            for (int round = 1; round <= 4; round++) {
                long size = Files.size(work.resolve("log"));
                Await.until(
                        "more writes", PATIENCE, () -> writer.isDone() || Files.size(work.resolve("log")) > size + 100);
                dbfs("snapshot", "create", "ordered" + round);
            }
        } finally {
            Files.createFile(work.resolve("stop"));
        }
        assertEquals(0, writer.get().status(), writer.get().output());
        for (int round = 1; round <= 4; round++) {
            Path past = work.resolve(".snapshots/ordered" + round);
            Path last = past.resolve("objects")
                    .resolve(Shell.run(past, "tail -n 1 log").strip());
            assertTrue(Files.isRegularFile(last), last + " is in the log, but does not exist");
        }
    }

    @Test
    void sqliteAndGitPassTheirChecksInEveryRestoredSnapshot() throws Exception {
        Path work = Files.createDirectory(mount.resolve("work"));
        Shell.run(work, """
                sqlite3 journal.db 'create table t(v); create index i on t(v)'
                sqlite3 wal.db 'pragma journal_mode=wal; create table t(v); create index i on t(v)'
                git init -q repo && cd repo && git config user.name Test && git config user.email test@example.com
                git commit -q --allow-empty -m first
                """);
        CompletableFuture<Shell.Result> writers =
                Concurrently.supply(() -> Shell.tryRun(work, Duration.ofMinutes(8), """
                fill() {
                  until [ -e stop ]; do
                    for i in $(seq 10); do echo 'begin; insert into t values (randomblob(30000)); insert into t values (randomblob(900)); commit;'; done | sqlite3 -bail "$1" || exit 1
                  done
                }
                fill journal.db & first=$!
                fill wal.db & second=$!
                cd repo; n=0
                until [ -e ../stop ]; do
                  n=$((n + 1)); head -c $((n * 7919 % 90000)) /dev/urandom > f$((n % 20))
                  git add . && git commit -qm "change $n" || exit 1
                  echo $n > ../commits.new && mv ../commits.new ../commits
                done
                wait $first && wait $second
                """));
        try {
            for (int round = 1; round <= 8; round++) {
                int commits = 3 * round;
                Await.until(
                        "more commits",
                        PATIENCE,
                        () -> writers.isDone()
                                || (Files.exists(work.resolve("commits"))
                                        && Integer.parseInt(Files.readString(work.resolve("commits"))
                                                        .strip())
                                                >= commits));
                assertEquals(
                        0,
                        json("snapshot", "create", "round" + round)
                                .getAsJsonArray("unflushed_mounts")
                                .size());
            }
        } finally {
            Files.createFile(work.resolve("stop"));
        }
        assertEquals(0, writers.get().status(), writers.get().output());
        Shell.run(mount, "rm -rf work");
        for (int round = 1; round <= 8; round++) {
            dbfs("snapshot", "restore", "round" + round, "/work", "--to", "/copy" + round);
            assertEquals(
                    "ok\n0\nok\n0\n1",
                    Shell.run(mount.resolve("copy" + round), """
                    for db in journal.db wal.db; do sqlite3 $db 'pragma integrity_check; select count(*) %% 2 from t' || exit 1; done
                    git -C repo fsck --full --strict --no-dangling --no-progress || exit 1
                    echo $(($(git -C repo rev-list --count HEAD) > %d))
                    """.formatted(3 * round))
                            .strip());
        }
    }

    @Test
    void aClusterThatIsDownGetsAClearErrorAndLeavesNothing() {
        List<ServerProcess> west = deployment.servers().stream()
                .filter(server -> server.name().startsWith("west"))
                .toList();
        west.forEach(ServerProcess::kill);
        try {
            DbfsCommand.Result result = deployment.dbfs("snapshot", "create", "half");
            assertEquals(ExitCode.UNAVAILABLE, result.status(), result.err());
            assertTrue(result.err().contains("no snapshot was taken: cluster west is unavailable"), result.err());
            assertEquals(1, result.err().lines().count());
            assertEquals(List.of(), snapshots());
        } finally {
            west.forEach(ServerProcess::start);
            deployment.awaitHealthy();
        }
        dbfs("snapshot", "create", "half");
    }

    @Test
    void theDeletionOfAReplacedNameIsListedBeforeItsCreation() {
        Shell.run(mount, "mkdir next d && touch d/f");
        dbfs("snapshot", "create", "one");
        Shell.run(mount, "rm -r d && touch next/f && mv next d");

        assertEquals("- /d/\nR /next/ -> /d/\n- /d/f\n+ /d/f\n", dbfs("snapshot", "diff", "one", "/d"));
    }

    @Test
    void theCommandsShowWhatChangedAndWhatADeletionWouldFree() {
        Shell.run(
                mount,
                "mkdir -p p/old && cd p && head -c 4M /dev/urandom > large && echo 1 > edited && touch old/inside mode ../outside");
        dbfs("snapshot", "create", "one");
        dbfs("snapshot", "create", "two");
        Shell.run(
                mount,
                "cd p && rm large ../outside && echo 2 >> edited && mv old new && chmod 600 mode && ln edited link");
        String changes = "M /p/edited\n- /p/large\n+ /p/link\nA /p/mode\nR /p/old/ -> /p/new/\n";
        assertEquals(changes, dbfs("snapshot", "diff", "one", "/p"));
        dbfs("snapshot", "create", "three");
        assertEquals("- /outside\n" + changes, dbfs("snapshot", "diff", "one", "three"));
        assertEquals("", dbfs("snapshot", "diff", "one", "two"));

        Await.until(
                "only snapshots hold the large file",
                PATIENCE,
                () -> json("snapshot", "list")
                                .getAsJsonObject("held")
                                .get("data_bytes")
                                .getAsLong()
                        == 8 << 20);
        assertEquals(
                0,
                json("snapshot", "delete", "--dry-run", "two")
                        .getAsJsonObject("freed")
                        .get("data_bytes")
                        .getAsLong());
        assertEquals(
                8 << 20,
                json("snapshot", "delete", "--dry-run", "one", "two", "three")
                        .getAsJsonObject("freed")
                        .get("data_bytes")
                        .getAsLong());
        assertTrue(dbfs("why", "/p/.snapshots/one/large").contains("4.0 MiB"));

        for (List<String> bad : List.of(
                List.of("delete", "one", "unknown"),
                List.of("diff", "three", "one"),
                List.of("diff", "one", "/nowhere"),
                List.of("diff", "@25:00"),
                List.of("create", "a/b"),
                List.of("create", "one"),
                List.of("schedule", "--every", "1s:5"))) {
            DbfsCommand.Result result = deployment.dbfs(
                    Stream.concat(Stream.of("snapshot"), bad.stream()).toArray(String[]::new));
            assertNotEquals(0, result.status(), bad.toString());
            assertEquals(1, result.err().lines().count(), result.err());
        }
        assertEquals(List.of("one", "two", "three"), snapshots());
    }

    @Test
    void aScheduleTakesSnapshotsAndExpiresOnlyItsOwn() {
        dbfs("snapshot", "create", "manual");
        dbfs("snapshot", "schedule", "--every", "10s:1");
        Set<String> seen = new HashSet<>();
        Await.until("a second scheduled snapshot has replaced the first", PATIENCE, () -> {
            List<String> names = snapshots();
            seen.addAll(names);
            return seen.size() >= 3 && names.size() == 2 && names.contains("manual");
        });
    }

    @Test
    void theDataOfASnapshotIsRepairedWhenItsNodeIsDrained() {
        Shell.run(mount, "for i in $(seq 12); do head -c 1M /dev/urandom > f$i; done; sync f*; sha256sum f* > sums");
        dbfs("snapshot", "create", "kept");
        Shell.run(mount, "rm f*");
        Await.until(
                "only the snapshot holds the files",
                PATIENCE,
                () -> json("snapshot", "list")
                                .getAsJsonObject("held")
                                .get("data_bytes")
                                .getAsLong()
                        == 24 << 20);
        List<String> drained = deployment.status().getClustersList().stream()
                .map(cluster -> cluster.getNodes(0).getName())
                .toList();
        try {
            drained.forEach(node -> dbfs("node", "drain", node));
            Await.until(
                    "the drained nodes are empty",
                    PATIENCE,
                    () -> deployment.status().getClustersList().stream()
                            .flatMap(cluster -> cluster.getNodesList().stream())
                            .allMatch(node -> !drained.contains(node.getName()) || node.getChunkBytes() == 0));
            deployment.remount();
            Shell.run(mount.resolve(".snapshots/kept"), "sha256sum -c sums");
            dbfs("fsck");
        } finally {
            drained.forEach(node -> dbfs("node", "undrain", node));
        }
    }

    private JsonObject json(String... arguments) {
        return JsonParser.parseString(dbfs(
                        Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new)))
                .getAsJsonObject();
    }
}
