package io.dbfs.cli;

import static io.dbfs.cli.DiskSystem.SUPERNODE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.chunk.store.ChunkStoreOptions;
import io.dbfs.cluster.chunk.store.FileChunkStore;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.MountStatus;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.testing.Await;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A system whose metadata goes back in time. */
@Tag("slow")
@Timeout(300)
final class RollbacksTest {
    private static final String LARGE = "large".repeat(20_000);

    @TempDir
    Path directory;

    private DiskSystem system;

    @BeforeEach
    void start() throws IOException {
        system = new DiskSystem(directory, "a");
        system.start();
    }

    @AfterEach
    void stop() throws Exception {
        system.stopAll();
    }

    @Test
    void aSecondRestoreOfOneBackupIssuesNewChunkIdsAndSessions() throws Exception {
        system.put("/empty", "");
        system.backUp();
        system.restore(SUPERNODE, "a");
        system.put("/first", LARGE);
        long session = newestSession();

        system.restore(SUPERNODE, "a");
        system.put("/second", LARGE);

        assertTrue(newestSession() > session);
        assertEquals(
                2, system.chunks("a").stream().map(File::getParent).distinct().count(), "ranges of chunk IDs");
        assertEquals("", system.admin("status", "--lost", "-0"));
        assertFalse(isSuspected());
    }

    private long newestSession() {
        return system.status().getMountsList().stream()
                .mapToLong(MountStatus::getSession)
                .max()
                .orElseThrow();
    }

    @Test
    void anOlderCopyOfTheSupernodeDeletesNothingUntilItIsAccepted() throws Exception {
        system.put("/old", LARGE);
        system.stopAll();
        copy(SUPERNODE, "other");
        system.start();
        system.put("/new", LARGE);
        system.admin("snapshot", "create", "newer");
        restartWithSwapped(SUPERNODE, "other");

        system.files("rm", "/old");
        for (int entries = 0; entries < 30; entries++) {
            system.files("mkdir", "/d" + entries);
        }
        Await.until("health reports the rollback", () -> epochs() == 0 || isSuspected());
        assertEquals(1, epochs());
        assertRefused("fsck", "--repair");
        assertRefused("snapshot", "create", "diverged");

        restartWithSwapped(SUPERNODE, "other");
        assertEquals(LARGE, system.get("/old"));
        assertEquals(LARGE, system.get("/new"));
        assertEquals(LARGE, system.get("/.snapshots/newer/new"));
        system.admin("snapshot", "create", "newest");

        restartWithSwapped(SUPERNODE, "other");
        assertEquals(1, system.attempt("rollback", "accept").status(), "confirmation is required");
        system.admin("rollback", "accept", "--yes");
        system.admin("fsck", "--repair");
        Await.until(
                "the space is freed", () -> epochs() == 0 && system.chunks("a").isEmpty());
        Await.until("health is clear", () -> !isSuspected());
    }

    @Test
    void anOlderCopyOfAClustersMetadataKeepsNewerChunks() throws Exception {
        system.put("/old", LARGE);
        system.stopAll();
        copy("a/raft", "raft");
        copy("a/state", "state");
        system.start();
        system.put("/new", LARGE);
        restartWithSwapped("a/raft", "raft", "a/state", "state");

        Await.until("health reports the rollback", this::isSuspected);
        assertEquals(Set.of("/new"), affected());
        system.files("rm", "/old");
        Await.until(
                "the file is released",
                () -> system.status().getClusters(0).getFigures().getChunks() == 0);
        assertEquals(2, system.chunks("a").size());

        system.admin("rollback", "accept", "--yes");
        Await.until("deletion resumes", () -> system.chunks("a").size() == 1);
    }

    @Test
    void theFilesThatARestoredClusterLacksAreListed() throws Exception {
        system.put("/intact", "small");
        system.put("/empty", "");
        system.put("/truncated", LARGE);
        system.backUp();
        system.files("update", "/truncated", "--truncate", "0");
        Await.until("the chunk is deleted", () -> system.chunks("a").isEmpty());
        system.put("/d/#two\nlines", "later");

        system.restore("a");

        assertTrue(system.attempt("fsck").out().contains("/d/#two"));
        assertTrue(system.attempt("status", "--lost").out().contains("/d/#two"));
        assertEquals(Set.of("/truncated", "/d/#two\nlines"), affected());
        system.put("/truncated", "");
        system.put("/d/#two\nlines", "later");
        assertEquals("", system.admin("status", "--lost", "-0"));
    }

    @Test
    void aLostChunkIsListedWithTheNameOfItsNode() throws Exception {
        restoreTheRecordOfADeletedChunk();

        String report = system.attempt("status", "--lost").out();
        assertTrue(report.contains("damaged or missing on a "), report);
    }

    @Test
    void aChunkThatWasDeletedSinceTheBackupIsNotDamageOfItsDisk() throws Exception {
        restoreTheRecordOfADeletedChunk();

        // The only node sends both figures in one report.
        Await.until(
                "the node reports the result of its audit",
                () -> system.status().getClusters(0).getFigures().getChunksLost() == 1);
        assertEquals(0, system.status().getClusters(0).getNodes(0).getStorage().getDamagedCopies());
    }

    private void restoreTheRecordOfADeletedChunk() throws Exception {
        system.put("/deleted", LARGE);
        system.backUp();
        system.files("rm", "/deleted");
        Await.until("the chunk is deleted", () -> system.chunks("a").isEmpty());
        system.restore(SUPERNODE, "a");
    }

    @Test
    void theFilesThatWereDeletedSinceTheBackupOfARestoredSupernodeAreListed() throws Exception {
        system.put("/intact", "small");
        system.put("/deleted", LARGE);
        system.backUp();
        system.files("rm", "/deleted");
        Await.until("the chunk is deleted", () -> system.chunks("a").isEmpty());

        system.restore(SUPERNODE);

        assertTrue(system.attempt("fsck").out().contains("/deleted"));
        assertEquals(Set.of("/deleted"), affected());
    }

    @Test
    void aChunkThatHasMovedSinceTheBackupIsFoundUnlessItsChecksumDiffers() throws Exception {
        system.put("/replaced", LARGE);
        String replaced = system.chunks("a").iterator().next().getName();
        system.put("/moved", LARGE);
        system.backUp();
        system.startNode("b");
        Await.until(
                "the drain starts", () -> system.attempt("node", "drain", "a").status() == 0);
        Await.until("the chunks have moved", () -> system.chunks("a").isEmpty());
        system.restore(SUPERNODE, "a", "b");
        overwriteChunk("b", new ChunkId(Long.parseUnsignedLong(replaced.substring(0, 16), 16)));
        assertEquals(Set.of("/moved", "/replaced"), affected());

        system.startNode("b");

        // The audit visits the chunks in the order of their IDs.
        Await.until(
                "the moved chunk is found",
                () -> !system.attempt("status", "--lost", "-0").out().contains("/moved"));
        assertEquals(Set.of("/replaced"), affected());
        assertEquals(LARGE, system.get("/moved"));
    }

    private void overwriteChunk(String node, ChunkId id) throws IOException {
        try (FileChunkStore store = FileChunkStore.open(ChunkStoreOptions.of(directory.resolve(node + "/chunks"), 0));
                WritableChunk chunk = store.replace(id)) {
            ByteBuffer zeros = ByteBuffer.allocateDirect(store.length(id));
            chunk.append(zeros, BlockChecksums.of(zeros));
            chunk.seal();
        }
    }

    private Set<String> affected() {
        CommandRun run = system.attempt("status", "--lost", "-0");
        assertEquals(1, run.status(), run::toString);
        return Set.of(run.out().split("\0"));
    }

    private void assertRefused(String... arguments) {
        CommandRun run = system.attempt(arguments);
        assertEquals(1, run.status(), run::toString);
        assertTrue(run.err().toString().contains("dbfs rollback accept"), run::toString);
    }

    private int epochs() {
        return system.status().getClusters(0).getFigures().getEpochsCount();
    }

    private boolean isSuspected() {
        return system.attempt("health").out().contains("ROLLBACK_SUSPECTED");
    }

    private void restartWithSwapped(String... pairs) throws Exception {
        system.stopAll();
        for (int at = 0; at < pairs.length; at += 2) {
            Path aside = Files.move(directory.resolve(pairs[at]), directory.resolve("aside"));
            Files.move(directory.resolve(pairs[at + 1]), directory.resolve(pairs[at]));
            Files.move(aside, directory.resolve(pairs[at + 1]));
        }
        system.start();
    }

    private void copy(String from, String to) throws IOException {
        Path source = directory.resolve(from);
        try (Stream<Path> tree = Files.walk(source)) {
            for (Path path : tree.toList()) {
                Files.copy(
                        path,
                        directory.resolve(to).resolve(source.relativize(path)),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
