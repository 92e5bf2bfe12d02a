package io.dbfs.client;

import static io.dbfs.client.TestMount.assertErrno;
import static io.dbfs.client.TestSnapshots.names;
import static io.dbfs.client.TestSnapshots.read;
import static io.dbfs.client.TestSnapshots.stat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.SnapshotAccess;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.CreateSnapshotRequest;
import io.dbfs.proto.LookupRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotsGrpc;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;

/** Snapshots as a mount sees them. The tests share one system and work in directories of their own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SnapshotBrowsingTest {
    private static final Name SNAPSHOTS = Name.of(".snapshots");

    private TestSystem system;
    private TestSnapshots snapshots;
    private TestMount mount;
    private FileSystem files;

    @BeforeAll
    void start() throws IOException {
        system = new TestSystem();
        snapshots = new TestSnapshots(system);
        mount = system.patientMount();
        files = mount.fileSystem.forKernel(Optional.of(SNAPSHOTS));
    }

    @AfterEach
    void deleteSnapshots() {
        snapshots.deleteAll();
    }

    @AfterAll
    void stop() {
        system.close();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    void deletedAndOverwrittenFilesAreReadableUntilTheSnapshotIsDeletedAndThenTheSpaceReturns() {
        TestMount dir = mount.in("space");
        byte[] large = random(3 << 20);
        dir.put("large", large);
        dir.put("small", random(100));
        snapshots.take("before");
        dir.unlink("large");
        dir.put("small", random(200));
        dir.put("later", random(1));
        Await.until("only the snapshot holds the large file", () -> figures().getSnapshotBytes() == 2L * large.length);

        assertEquals(List.of("small", "later"), names(files, "space"));
        assertEquals(List.of("before"), names(files, "space/.snapshots"));
        assertEquals(List.of("large", "small"), names(files, "space/.snapshots/before"));
        assertArrayEquals(large, read(files, "space/.snapshots/before/large"));
        assertArrayEquals(random(100), read(files, ".snapshots/before/space/small"));

        InodeId old = stat(files, "space/.snapshots/before/large").inode();
        snapshots.deleteAll();
        assertErrno(Errno.ENOENT, () -> stat(files, "space/.snapshots/before"));
        Await.until(
                "the history is gone",
                () -> figures().getSnapshotBytes()
                                + figures().getSnapshotMetadataBytes()
                                + figures().getEpochsCount()
                                + snapshots.status().getSnapshots().getMetadataBytes()
                        == 0);
        assertErrno(Errno.ESTALE, () -> files.open(Caller.ROOT, old, 0));
    }

    private ClusterFigures figures() {
        return snapshots.status().getClusters(0).getFigures();
    }

    @Test
    void whatAMountHasOnlyInItsJournalIsIncluded() {
        TestMount leasing = system.leasingMount().in("leased");
        IntStream.range(0, 40).forEach(number -> leasing.put("f" + number, random(number + 1)));
        leasing.put("f3", random(77));
        assertEquals(List.of(), snapshots.take("leased").getUnflushedMountsList());
        IntStream.range(0, 40).forEach(number -> leasing.unlink("f" + number));
        assertEquals(40, names(files, "leased/.snapshots/leased").size());
        assertArrayEquals(random(40), read(files, "leased/.snapshots/leased/f39"));
        assertArrayEquals(random(77), read(files, "leased/.snapshots/leased/f3"));
    }

    @Test
    void inodeNumbersKeepHardLinksButDifferFromLiveOnesAndBetweenWaysIn() {
        TestMount dir = mount.in("links");
        dir.put("one", random(5));
        dir.link("one", "two");
        dir.in("sub");
        snapshots.take("s");
        InodeId one = stat(files, "links/.snapshots/s/one").inode();
        assertEquals(one, stat(files, "links/.snapshots/s/two").inode());
        assertNotEquals(dir.inode("one"), one);
        assertEquals(dir.inode("one"), files.snapshots().original(one));
        InodeId sub = stat(files, "links/.snapshots/s/sub").inode();
        assertNotEquals(sub, stat(files, ".snapshots/s/links/sub").inode());
        for (String parent : List.of("links/.snapshots/s", "links/.snapshots", "links")) {
            sub = files.lookupParent(Caller.ROOT, sub).attributes().inode();
            assertEquals(stat(files, parent).inode(), sub);
        }
    }

    @Test
    void nothingInASnapshotCanBeChanged() {
        mount.in("fixed").put("f", random(5));
        snapshots.take("s");
        InodeId live = stat(files, "fixed").inode();
        InodeId listing = stat(files, "fixed/.snapshots").inode();
        InodeId directory = stat(files, "fixed/.snapshots/s").inode();
        InodeId file = stat(files, "fixed/.snapshots/s/f").inode();
        Name name = Name.of("f");
        List<Executable> changes = List.of(
                () -> files.open(Caller.ROOT, file, TestMount.READ_WRITE),
                () -> files.open(Caller.ROOT, file, TestMount.TRUNCATE),
                () -> files.setAttributes(Caller.ROOT, file, Optional.empty(), AttributeChange.NONE.withMode(0)),
                () -> files.unlink(Caller.ROOT, directory, name),
                () -> files.removeDirectory(Caller.ROOT, listing, Name.of("s")),
                () -> files.makeDirectory(Caller.ROOT, listing, name, 0755),
                () -> files.create(Caller.ROOT, directory, Name.of("new"), 0644, TestMount.READ_WRITE),
                () -> files.rename(Caller.ROOT, live, name, directory, name, FileSystem.RenameMode.REPLACE),
                () -> files.removeXattr(Caller.ROOT, file, name.toBytes()));
        changes.forEach(change -> assertErrno(Errno.EROFS, change));
        assertErrno(Errno.EXDEV, () -> files.link(Caller.ROOT, file, live, Name.of("link")));
    }

    @Test
    void modesAndXattrsAreThoseOfThatTimeButProgramsLoseTheirPrivileges() {
        TestMount dir = mount.in("modes");
        dir.put("f", random(5));
        InodeId live = dir.inode("f");
        byte[] tag = "user.tag".getBytes(StandardCharsets.UTF_8);
        files.setAttributes(Caller.ROOT, live, Optional.empty(), AttributeChange.NONE.withMode(06750));
        files.setXattr(Caller.ROOT, live, tag, random(3), FileSystem.XattrMode.CREATE);
        snapshots.take("s");
        files.setAttributes(Caller.ROOT, live, Optional.empty(), AttributeChange.NONE.withMode(0666));
        files.removeXattr(Caller.ROOT, live, tag);

        Attributes then = stat(files, "modes/.snapshots/s/f");
        assertEquals(0750, then.mode());
        assertArrayEquals(random(3), files.getXattr(Caller.ROOT, then.inode(), tag));
        assertEquals(
                06750, stat(mount.fileSystem.tracked(), "modes/.snapshots/s/f").mode());
    }

    @Test
    void aRealEntryWinsAndANewDirectoryHasNone() {
        mount.in("real").in(".snapshots").put("own", random(1));
        snapshots.take("s");
        assertEquals(List.of("own"), names(files, "real/.snapshots"));
        mount.in("fresh");
        assertErrno(Errno.ENOENT, () -> stat(files, "fresh/.snapshots"));
        assertEquals(0, files.missingValidNanos(mount.inode("fresh"), SNAPSHOTS));
        assertErrno(Errno.ENOENT, () -> stat(mount.fileSystem.forKernel(Optional.empty()), ".snapshots"));
        assertEquals(List.of("s"), names(mount.fileSystem.forKernel(Optional.of(Name.of("past"))), "past"));
    }

    @Test
    void aTimeSelectsTheLastSnapshotUpToThen() {
        mount.in("time").put("f", random(1));
        snapshots.take("first");
        mount.in("time").put("f", random(2));
        snapshots.take("second");
        assertArrayEquals(random(2), read(files, "time/.snapshots/@2200-01-01T00:00/f"));
        assertErrno(Errno.ENOENT, () -> stat(files, "time/.snapshots/@2001-01-01T00:00"));
        assertErrno(Errno.ENOENT, () -> stat(files, "time/.snapshots/@2200-13-01"));
    }

    @Test
    void aLargeDirectoryIsListedWithTwoRequestsPerPageAndACopyMovesNoData() {
        TestMount dir = mount.in("many");
        IntStream.range(0, 600).forEach(number -> dir.close(dir.create("f" + number)));
        dir.put("data", random(2 << 20));
        snapshots.take("s");
        dir.unlink("data");
        stat(files, "many/.snapshots");
        Map<String, Long> calls = mount.calls(
                () -> assertEquals(601, names(files, "many/.snapshots/s").size()));
        assertEquals(2, calls.get("Names/ReadDirectory"), calls.toString());
        assertEquals(2, calls.get("Contents/Stat"), calls.toString());

        InodeId source = stat(files, "many/.snapshots/s/data").inode();
        HandleId handle = files.open(Caller.ROOT, source, 0).handle();
        FileSystem.Created copy =
                files.snapshots().createBeside(Caller.ROOT, mount.inode("many"), Name.of("copy"), 0644, source);
        FileSystem.FileRange target = new FileSystem.FileRange(
                copy.entry().attributes().inode(), copy.opened().handle(), 0);
        calls = mount.calls(() -> assertEquals(
                2 << 20, files.copyRange(Caller.ROOT, new FileSystem.FileRange(source, handle, 0), target, 1L << 30)));
        assertEquals(Map.of("Contents/Execute", 1L), calls);
        files.release(source, handle);
        files.release(target.inode(), target.handle());
        assertArrayEquals(random(2 << 20), dir.get("copy"));
    }

    @Test
    void aTemporarySnapshotIsUnlistedAndEndsWhenItIsClosed() {
        mount.in("temporary");
        try (SnapshotAccess.Temporary temporary = files.snapshots().takeTemporary()) {
            assertTrue(temporary.enter(mount.inode("temporary")).isPresent());
            assertEquals(List.of(), files.snapshots().list(mount.inode("temporary")));
        }
        assertEquals(List.of(), snapshots.list());
    }

    @Test
    void badAndTakenNamesAreRefusedAndARetryReturnsTheFirstSnapshot() {
        for (String name : List.of("a/b", ".", "..", "@14:02", "-x", "a b", "x".repeat(129))) {
            assertErrno(Errno.EINVAL, () -> snapshots.take(name));
        }
        CreateSnapshotRequest request = CreateSnapshotRequest.newBuilder()
                .setName("once")
                .setRequestId(7)
                .build();
        Snapshot first =
                snapshots.call(SnapshotsGrpc.getCreateSnapshotMethod(), request).getSnapshot();
        assertEquals(
                first,
                snapshots.call(SnapshotsGrpc.getCreateSnapshotMethod(), request).getSnapshot());
        assertErrno(Errno.EEXIST, () -> snapshots.take("once"));
        assertEquals(List.of(first), snapshots.list());
    }

    @Test
    void aSnapshotTakesFourCommitsOfTheSupernode() {
        long fewest = Long.MAX_VALUE;
        // Background work may commit in between.
        for (int round = 0; round < 5; round++) {
            long before = logIndex();
            snapshots.take("round" + round);
            fewest = Math.min(fewest, logIndex() - before);
        }
        assertEquals(4, fewest);
    }

    private long logIndex() {
        LookupRequest root = LookupRequest.newBuilder()
                .setParent(1)
                .setName(ByteString.copyFromUtf8("."))
                .setWithLogPosition(true)
                .build();
        return snapshots
                .call(NamesGrpc.getLookupMethod(), root)
                .getLogPosition()
                .getIndex();
    }
}
