package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.admin.AdminClient;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.TimeSource;
import io.dbfs.common.fs.FileSystem.Created;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.FindReply;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.MirrorContents;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SearchIndexGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands with which an administrator checks a mirror and recovers from a failover, on a system in memory. */
@Timeout(300)
final class MirrorCommandsTest {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final int READ_WRITE = 02;

    private final byte[] bytes = new byte[5_000_000];
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private String supernode;
    private MemoryCluster main;
    private MemoryCluster standby;
    private DbfsFileSystem mount;

    @BeforeEach
    void start() throws IOException {
        new SplittableRandom(1).nextBytes(bytes);
        supernode = started(MemorySupernode.start("127.0.0.1:0")).address();
        main = started(MemoryCluster.start("main", 1, List.of(supernode)));
        mount = started(DbfsFileSystem.connect(MountConfig.of(List.of(supernode), "/mnt", "localhost", "test")));
        awaitOutput("will be replicated", "cluster", "mirror", "main", "standby");
        standby = started(MemoryCluster.start("standby", 1, List.of(supernode)));
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running) {
            one.close();
        }
    }

    @Test
    void fsckFindsAFileThatTheMirrorLacks() {
        InodeId file = create("file");
        awaitCopies(1);
        expect(0, "no inconsistencies", "fsck");

        dropCopy(file);

        expect(1, "but no contents in cluster standby", "fsck");
    }

    @Test
    @Tag("slow")
    void filesThatAFailoverLeftOutAreReportedAndCanBeSaved(@TempDir Path scratch) throws IOException {
        InodeId file = create("file");
        awaitCopies(1);
        expect(0, "before", "snapshot", "create", "before");
        dropCopy(file);

        expect(0, "may be missing", "cluster", "fail", "main");
        awaitOutput("FILES_RETAINED", "health");
        expect(1, "/file: has lost contents, but cluster main retains", "fsck", "--repair");
        expect(1, "dbfs cluster recover main", "fsck");
        assertFalse(run("fsck").out().contains("snapshot delete"));
        awaitOutput("serves its files again", "cluster", "recover", "main");
        // The mirror counts as an inconsistency until it has compared its files with those of the returned cluster.
        awaitCopies(0);
        expect(1, "inconsistencies remaining: 1", "fsck");
        expect(1, "/file: has lost contents", "fsck", "--repair");
        mount.link(Caller.ROOT, file, InodeId.ROOT, Name.of("link"));
        expect(1, "inconsistencies remaining: 1", "fsck");
        mount.unlink(Caller.ROOT, InodeId.ROOT, Name.of("link"));
        expect(1, "dbfs retained list", "status", "--lost");

        expect(0, "\"current\": \"empty\"", "retained", "list", "--json");
        expect(1, "already exists", "retained", "save", scratch.toString());
        expect(0, "saved 1 retained version", "retained", "save", scratch + "/saved");
        assertArrayEquals(bytes, Files.readAllBytes(scratch.resolve("saved/newest/file")));
        expect(1, "no retained version has the ID 7", "retained", "discard", "--id", "7", "--yes");
        expect(1, "--yes", "retained", "discard");
        expect(0, "discarded 1", "retained", "discard", "--yes");
        expect(1, "/file: has no contents", "fsck");
        expect(1, "  /file", "status", "--lost");
        expect(1, "/file\0", "status", "--lost", "-0");
    }

    @Test
    @Tag("slow")
    void aMirrorThatLacksAFileIsIncompleteEverywhere() {
        expect(0, "no longer", "cluster", "unmirror", "main");
        Await.until(
                "copying has stopped",
                SOON,
                () -> !run("cluster", "list", "--json").out().contains("lag_files"));
        var _ = create("file");
        main.store(1).scan(chunk -> main.store(1).damage(chunk.id()));
        expect(0, "will be replicated", "cluster", "mirror", "main", "standby", "--mode", "sync");

        awaitOutput("OUT OF SYNC, INCOMPLETE: at least 1 file", "cluster", "list");
        assertFalse(run("whatif", "--lose", "main").out().contains("can take over"));
        expect(1, "cluster standby: does not have all files", "fsck");
        awaitOutput("use --force", "cluster", "fail", "main");
        expect(0, "the mirror was incomplete", "cluster", "fail", "main", "--force");
    }

    @Test
    @Tag("slow")
    void lostFilesAreListedWhileTheFailedClusterIsDown() {
        InodeId file = create("file");
        awaitCopies(1);
        dropCopy(file);
        running.remove(main);
        main.close();
        expect(0, "may be missing", "cluster", "fail", "main");
        awaitOutput("main has no leader", "retained", "list");
        expect(1, "  /file", "status", "--lost");
        expect(0, "standby", "gc");
        expect(0, "\"bytes\": 0", "du", "/", "--json");
        try (Channels channels = new Channels()) {
            FindReply found = SearchIndexGrpc.newBlockingStub(channels.calls(supernode))
                    .find(FindRequest.newBuilder().setFresh(true).setLimit(10).build());
            assertEquals(1, found.getNamesCount(), found::toString);
        }
        expect(0, "to fail back, run: dbfs cluster recover main", "cluster", "recover", "standby");
    }

    @Test
    @Tag("slow")
    void usageFollowsAFailoverThatLostChangesAndTheFailback() {
        InodeId file = create("file");
        InodeId unused = create("copied");
        awaitCopies(2);
        expect(0, "10000000", "du", "/", "--json");
        dropCopy(file);

        expect(0, "may be missing", "cluster", "fail", "main");
        expect(0, "5000000", "du", "/", "--json");
        unused = create("later");
        awaitOutput("serves its files again", "cluster", "recover", "main");

        expect(0, "10000000", "du", "/", "--json");
        expect(0, "10000000", "du", "/", "--json", "--scan");
    }

    @Test
    @Tag("slow")
    void aDeletionThatTheMirrorMissedIsRepeatedAfterAFailover() {
        InodeId deleted = create("deleted");
        var _ = create("kept");
        awaitCopies(2);
        mount.unlink(Caller.ROOT, InodeId.ROOT, Name.of("deleted"));
        mount.forget(deleted, 1);
        awaitCopies(1);
        standby.apply(ContentsCommand.newBuilder()
                .setMirrorContents(MirrorContents.newBuilder()
                        .setEpoch(1)
                        .setSource(FileAttributes.newBuilder()
                                .setInode(deleted.value())
                                .setExists(true)
                                .setVersion(1)
                                .setSize(1)))
                .build());
        awaitOutput("\"files\":2", "cluster", "list", "--json");

        expect(0, "may be missing", "cluster", "fail", "main");

        awaitOutput("no inconsistencies", "fsck");
        expect(0, "5000000", "du", "/", "--json", "--scan");
    }

    @Test
    @Tag("slow")
    void aRepeatedFailoverDoesNotDescribeTheReverseDirection() {
        var _ = create("file");
        awaitCopies(1);
        expect(0, "may be missing", "cluster", "fail", "main");
        expect(0, "an earlier failover", "cluster", "fail", "main");
    }

    @Test
    @Tag("slow")
    void aFollowerOfARebuiltClusterMayReportBeforeItsLeader() {
        var _ = create("file");
        awaitCopies(1);
        running.remove(standby);
        standby.close();
        NodeReport follower = NodeReport.newBuilder()
                .setCluster("standby")
                .setClusterUuid("rebuilt")
                .setNodeId(2)
                .setAddress("127.0.0.1:1")
                .build();
        try (Channels channels = new Channels()) {
            Await.until(
                    "the node is told to wait",
                    SOON,
                    () -> RegistryGrpc.newBlockingStub(channels.calls(supernode))
                                    .reportNode(follower)
                                    .getRefusal()
                                    .getErrno()
                            == Errno.EAGAIN.code());
        }
    }

    private <T extends AutoCloseable> T started(T part) {
        running.push(part);
        return part;
    }

    private InodeId create(String name) {
        Created file = mount.create(Caller.ROOT, InodeId.ROOT, Name.of(name), 0644, READ_WRITE);
        InodeId inode = file.entry().attributes().inode();
        mount.write(Caller.ROOT, inode, file.opened().handle(), 0, ByteBuffer.wrap(bytes));
        mount.fsync(inode, file.opened().handle(), false);
        mount.release(inode, file.opened().handle());
        return inode;
    }

    /** Waits until the mirror has confirmed everything that was written before. */
    private void awaitCopies(int files) {
        long now = TimeSource.SYSTEM.epochNanos();
        try (AdminClient admin = new AdminClient(List.of(supernode), SOON, TransportSecurity.off())) {
            Await.until(
                    "the mirror has caught up",
                    SOON,
                    () -> admin.clusters().stream()
                            .anyMatch(cluster -> cluster.getPair().getLag().getCopiedNanos() > now
                                    && !cluster.getPair().getLag().getCompares()
                                    && cluster.getFigures().getFiles() == files));
        }
    }

    private void dropCopy(InodeId file) {
        standby.apply(ContentsCommand.newBuilder()
                .setMirrorContents(MirrorContents.newBuilder()
                        .setEpoch(1)
                        .setSource(FileAttributes.newBuilder().setInode(file.value())))
                .build());
    }

    private CommandRun run(String... command) {
        return CommandRun.of(
                Stream.concat(Arrays.stream(command), Stream.of("--supernodes", supernode, "--timeout", "60s"))
                        .toArray(String[]::new));
    }

    private void expect(int status, String text, String... command) {
        CommandRun run = run(command);
        String output = run.out() + run.err();
        assertEquals(status, run.status(), output);
        assertTrue(output.contains(text), output);
    }

    private void awaitOutput(String text, String... command) {
        Await.until(text, SOON, () -> {
            CommandRun run = run(command);
            return (run.out() + run.err()).contains(text);
        });
    }
}
