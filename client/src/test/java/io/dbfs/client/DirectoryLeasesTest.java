package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.common.fs.HandleId;
import io.dbfs.proto.ListOwnedRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.StrayReply;
import io.dbfs.proto.StrayRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.testing.Await;
import io.dbfs.testing.Concurrently;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Mounts with directory leases, whose journals no timer ships. An Execute, an AcquireLease and a ShipJournal are one commit each. */
final class DirectoryLeasesTest {
    private static final byte[] DATA = {1, 2, 3};
    private static final String SHIP = "Leases/ShipJournal";

    private final CutOff network = new CutOff();
    private final LostReplies replies = new LostReplies();
    private final HeldCalls batches = new HeldCalls(SHIP);
    private final HeldCalls commits = new HeldCalls("Contents/Execute");
    private TestSystem system;

    /** In a directory whose lease it has. */
    private TestMount holder;

    /** In the same directory, without leases. */
    private TestMount other;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        other = system.patientMount();
        holder = system.leasingMount(batches, commits, network, replies);
        other = other.in("top");
        holder = holder.in("top");
        other.list();
        Await.until(
                "the lease is granted",
                () -> holder.calls(() -> {
                            holder.put("warm", DATA);
                            holder.unlink("warm");
                        })
                        .isEmpty());
        sync();
    }

    @AfterEach
    void stop() {
        commits.release();
        batches.release();
        network.mend();
        system.close();
    }

    private void sync() {
        holder.fileSystem.sync(Caller.ROOT);
    }

    private static long sum(Map<String, Long> calls) {
        return calls.values().stream().mapToLong(Long::longValue).sum();
    }

    /** As tar(1) run by root does. */
    private static void extract(TestMount directory, String name) {
        TestMount.assertErrno(Errno.ENOENT, () -> directory.stat(name));
        TestMount.Fd file = directory.create(name);
        directory.write(file, 0, name);
        directory.change(file, AttributeChange.NONE.withMtime(TimeChange.to(7)));
        directory.change(file, AttributeChange.NONE.withUid(5).withGid(5));
        directory.change(file, AttributeChange.NONE.withMode(0640));
        directory.close(file);
    }

    @Test
    void anArchiveOfAThousandFilesTakesFewCommits() {
        Map<String, Long> calls = holder.calls(() -> {
            for (int i = 0; i < 1_000; i++) {
                extract(holder.in("d" + i / 50), "f" + i);
            }
            sync();
        });
        System.out.println("1000 files: " + calls);
        assertTrue(sum(calls) <= 50, calls.toString());
        assertEquals(20, other.list().size());
        assertEquals(50, other.in("d19").list().size());
        assertEquals("f999", new String(other.in("d19").get("f999"), StandardCharsets.UTF_8));
    }

    @Test
    void createWriteAndFsyncAreTwoRequests() {
        assertEquals(Map.of("Contents/Execute", 1L, SHIP, 1L), holder.calls(() -> {
            TestMount.Fd file = holder.create("file");
            holder.write(file, 0, DATA);
            holder.fsync(file);
            holder.fsync(file);
            holder.close(file);
        }));
    }

    @Test
    void fsyncOfANewFileSendsItsNameWithoutWaitingForItsContents() {
        TestMount.Fd file = holder.create("file");
        holder.write(file, 0, DATA);
        commits.hold();
        batches.hold();

        CompletableFuture<Void> synced = Concurrently.run(() -> holder.fsync(file));
        Await.until("both requests are under way", () -> commits.areWaiting() && batches.areWaiting());
        batches.release();
        Await.until("the name is shipped", () -> !batches.areWaiting());
        assertFalse(synced.isDone());
        commits.release();
        synced.join();
        assertArrayEquals(DATA, other.get("file"));
    }

    @Test
    void fsyncOfANewFileThatWasRenamedStoresItsContentsFirst() {
        TestMount.Fd file = holder.create("temporary");
        holder.write(file, 0, DATA);
        holder.rename("temporary", "final");
        commits.hold();
        int shipped = batches.count();

        CompletableFuture<Void> synced = Concurrently.run(() -> holder.fsync(file));
        Await.until("the contents are under way", commits::areWaiting);
        assertEquals(shipped, batches.count());
        commits.release();
        synced.join();
        assertArrayEquals(DATA, other.get("final"));
    }

    @Test
    void evictingTheCachesReturnsTheLeasesAndLosesNothing() {
        holder.put("closed", DATA);
        TestMount.Fd open = holder.create("open");
        holder.write(open, 0, DATA);
        assertEquals(Map.of(), holder.calls(() -> holder.get("closed")));

        holder.fileSystem.evictCaches();
        Map<String, Long> calls = holder.calls(() -> assertArrayEquals(DATA, holder.get("closed")));
        assertTrue(calls.containsKey("Names/Lookup") && calls.containsKey("Contents/Open"), calls::toString);
        holder.close(open);
        assertArrayEquals(DATA, other.get("open"));
    }

    @Test
    void linksRenamesAndReadsOfNewFilesNeedNoRequest() {
        assertEquals(Map.of(), holder.calls(() -> {
            holder.put("temporary", DATA);
            holder.link("temporary", "object");
            holder.unlink("temporary");
            holder.rename("object", "final");
            assertArrayEquals(DATA, holder.get("final"));
            assertEquals(Map.of("final", 3L), holder.list());
        }));
        assertEquals(Map.of("final", 3L), other.list());
    }

    @Test
    void othersSeeTheAttributesThatTheHolderHasShown() {
        extract(holder, "extracted");
        holder.put("plain", DATA);
        TestMount.Fd sparse = holder.create("sparse");
        holder.write(sparse, 1 << 20, DATA);
        holder.write(sparse, 5, DATA);
        holder.close(sparse);
        holder.change(sparse, AttributeChange.NONE.withAtime(TimeChange.to(3)).withMtime(TimeChange.NOW));
        TestMount.Fd empty = holder.create("empty");
        holder.change(empty, AttributeChange.NONE.withMtime(TimeChange.to(9)));
        holder.close(empty);
        holder.close(holder.create("appended"));
        for (int i = 0; i < 2; i++) {
            TestMount.Fd log = holder.open("appended", TestMount.READ_WRITE | TestMount.APPEND);
            holder.write(log, 3L * i, DATA);
            holder.close(log);
        }
        List<String> names = List.of("extracted", "plain", "sparse", "empty", "appended");
        assertEquals(
                names.stream().map(holder::stat).toList(),
                names.stream().map(other::stat).toList());
        names.forEach(name -> assertArrayEquals(holder.get(name), other.get(name), name));
    }

    @Test
    void aFormerHolderSeesChangesOfWhatItHadMadeLocally() {
        TestMount born = holder.in("born");
        born.put("gone", DATA);
        born.put("rewritten", DATA);
        TestMount.assertErrno(Errno.ENOENT, () -> born.stat("new"));
        other.in("born").rename("gone", "new");
        other.in("born").put("rewritten", new byte[9]);
        TestMount.assertErrno(Errno.ENOENT, () -> born.stat("gone"));
        assertArrayEquals(DATA, born.get("new"));
        assertArrayEquals(new byte[9], born.get("rewritten"));
    }

    @Test
    void aChangeThatWouldFailWithoutTheJournalWaitsForIt() {
        holder.put("file", DATA);
        other.unlink("file");
        assertEquals(Map.of(), holder.list());
    }

    @Test
    void lostRepliesApplyNothingTwice() {
        replies.loseEvery(5);
        for (int i = 0; i < 20; i++) {
            holder.put("new", DATA);
            holder.rename("new", "f" + i);
            sync();
        }
        assertEquals(20, other.list().size());
    }

    @Test
    void moreFilesThanARangeOfIdsGetAnotherRange() {
        int files = 9_000;
        for (int i = 0; i < files; i++) {
            holder.close(holder.create("f" + i));
        }
        assertEquals(files, other.list().size());
    }

    @Test
    void anEndingMountShipsItsJournal() {
        holder.put("file", DATA);
        holder.fileSystem.close();
        assertArrayEquals(DATA, other.get("file"));
    }

    @Test
    void anEndingMountShipsBeforeAWriteBackCanUseUpItsTime() {
        TestMount.Fd open = holder.create("open");
        sync();
        holder.write(open, 0, DATA);
        holder.in("new");
        batches.hold();
        CompletableFuture<Void> ending = Concurrently.run(holder.fileSystem::close);
        Await.until("the journal is on its way", batches::areWaiting);
        assertFalse(system.hasContents(open.inode().value()));
        batches.release();
        ending.join();
        assertArrayEquals(DATA, other.get("open"));
    }

    @Test
    void aHolderThatWasCutOffAppliesItsChangesOrSavesItsFiles() {
        byte[] large = new byte[100_000];
        holder.put("synced", DATA);
        holder.put("replaced", DATA);
        sync();
        TestMount.Fd synced = holder.open("synced", 0);
        holder.change(synced, AttributeChange.NONE.withMode(0600));
        holder.put("small", DATA);
        holder.put("large", large);
        holder.put("taken", DATA);
        holder.put("temporary", large);
        holder.rename("temporary", "replaced");
        TestMount.Fd open = holder.create("open");
        network.cut();

        assertEquals(Map.of("synced", 3L, "replaced", 3L), other.list());
        other.put("taken", new byte[5]);
        other.put("replaced", new byte[7]);
        network.mend();
        holder.write(open, 0, DATA);
        holder.fsync(open);
        holder.fsync(synced);

        assertEquals(
                Map.of("synced", 3L, "small", 3L, "large", 100_000L, "open", 3L, "taken", 5L, "replaced", 7L),
                other.list());
        assertEquals(other.list(), holder.list());
        assertEquals(0600, other.stat("synced").mode());
        assertArrayEquals(large, other.get("large"));
        TestMount saved = system.patientMount().in("lost+found").in("0");
        for (int depth = 0; depth < 2; depth++) {
            saved = saved.in(saved.list().keySet().iterator().next());
        }
        assertEquals(Map.of("taken", 3L, "replaced", 100_000L), saved.list());
        assertArrayEquals(DATA, saved.get("taken"));
        assertArrayEquals(large, saved.get("replaced"));
        holder.put("later", DATA);
        assertArrayEquals(DATA, other.get("later"));
    }

    @Test
    void eachOpenHandleAndTheFirstLaterOneReportALostChangeOnce() {
        TestMount mail = holder.in("mail");
        InodeId directory = holder.inode("mail");
        mail.put("temporary", DATA);
        holder.put("unrelated", DATA);
        sync();
        List<Runnable> fsyncs = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            HandleId handle = holder.fileSystem.openDirectory(Caller.ROOT, directory);
            fsyncs.add(() -> holder.fileSystem.fsyncDirectory(Caller.ROOT, directory, handle, false));
            TestMount.Fd file = holder.open("unrelated", 0);
            fsyncs.add(() -> holder.fsync(file));
        }
        mail.rename("temporary", "delivered");
        network.cut();
        other.in("mail").rename("temporary", "moved");
        network.mend();

        fsyncs.forEach(fsync -> TestMount.assertErrno(Errno.EIO, fsync::run));
        fsyncs.forEach(Runnable::run);
        TestMount.assertErrno(Errno.EIO, () -> holder.fsync(holder.open("unrelated", 0)));
        holder.fsync(holder.open("unrelated", 0));
        assertEquals(Map.of("moved", 3L), mail.list());
    }

    @Test
    void aSetUserIdBitIsClearedDurablyBeforeTheWriteThatFollows() {
        TestMount.Fd program = holder.create("program");
        assertEquals(Map.of(), holder.calls(() -> holder.change(program, AttributeChange.NONE.withMode(04775))));
        assertDurable(() -> holder.change(program, AttributeChange.NONE.withMode(0775)));
    }

    @Test
    void aCapabilityIsRemovedDurablyByAWrite() {
        TestMount.Fd program = holder.create("program");
        byte[] name = "security.capability".getBytes(StandardCharsets.US_ASCII);
        holder.fileSystem.setXattr(Caller.ROOT, program.inode(), name, DATA, XattrMode.CREATE);
        assertDurable(() -> holder.write(program, 0, DATA));
    }

    private void assertDurable(Runnable change) {
        assertEquals(1, holder.calls(change).getOrDefault("Names/Execute", 0L));
    }

    @Test
    void aSynchronousMirrorSetsThePaceOfNewFiles() throws IOException {
        TestMount own = holder.in("own");
        MemoryCluster mirror = system.startMirror(true);
        try (mirror) {
            Await.until(
                    "the mirror is in sync",
                    Duration.ofMinutes(3),
                    () -> system.mirrorStatus().getInSync());
            AtomicInteger count = new AtomicInteger();
            BooleanSupplier closeWaits = () -> {
                sync();
                String name = "f" + count.incrementAndGet();
                own.put(name, DATA);
                return system.hasContents(own.inode(name).value()) && system.isCopied(own.inode(name));
            };
            // Several in a row, because a file also goes straight to a cluster that has just been silent.
            Await.until(
                    "files are in the mirror when they are closed",
                    () -> IntStream.range(0, 5).allMatch(file -> closeWaits.getAsBoolean()));
        }
    }

    @Test
    void aRefusedFileMovesToAClusterThatTheMountHasNeverUsed() throws IOException {
        holder.in("own").put("file", DATA);
        network.denyAt(system.cluster().leaderAddress());
        TestMount.assertErrno(Errno.EIO, this::sync);
        MemoryCluster second = system.startCluster("second");
        try (second) {
            Await.until("the file has moved", this::trySync);
            assertArrayEquals(DATA, other.in("own").get("file"));
            // Its access time needs the cluster.
            other.fileSystem.close();
        }
    }

    private boolean trySync() {
        try {
            sync();
            return true;
        } catch (FsException e) {
            assertEquals(Errno.EIO, e.errno());
            return false;
        }
    }

    @Test
    void fsyncDoesNotWaitForTheReturnOfALease() {
        batches.hold();
        CompletableFuture<Void> recall = Concurrently.run(() -> other.put("file", DATA));
        Await.until("the return is on its way", batches::areWaiting);
        sync();
        batches.release();
        recall.join();
    }

    @Test
    void contentsThatPrecedeTheirNameAreNoStraysAndOutliveARevocation() {
        batches.hold();
        holder.put("file", DATA);
        long file = holder.inode("file").value();
        CompletableFuture<Void> syncing = Concurrently.run(this::sync);
        Await.until("the contents are stored", () -> batches.areWaiting() && system.hasContents(file));
        try (Channels admin = new Channels()) {
            StrayRequest request =
                    StrayRequest.newBuilder().setCluster(1).addInodes(file).build();
            assertEquals(
                    StrayReply.getDefaultInstance(),
                    NamespaceChecksGrpc.newBlockingStub(admin.control(system.supernodeAddress()))
                            .findStray(request));
        }
        network.cut();
        batches.release();
        assertEquals(Map.of(), other.list());
        network.mend();
        syncing.join();
        assertArrayEquals(DATA, other.get("file"));
    }

    @Test
    void filesThatWaitForALostClusterGetAnotherHome() throws IOException {
        List<String> names = IntStream.range(0, 70).mapToObj(i -> "f" + i).toList();
        MemoryCluster second = system.startCluster("second");
        try (second) {
            TestMount probes = holder.in("probes");
            AtomicInteger count = new AtomicInteger();
            Await.until("the second cluster gets files", () -> {
                String name = "p" + count.incrementAndGet();
                probes.put(name, DATA);
                sync();
                return !system.hasContents(probes.inode(name).value());
            });
            names.forEach(name -> holder.put(name, name.getBytes(StandardCharsets.UTF_8)));
        }

        sync();

        for (String name : names) {
            assertEquals(name, new String(other.get(name), StandardCharsets.UTF_8));
            other.put(name, DATA);
            assertArrayEquals(DATA, holder.get(name));
        }
    }

    @Test
    void aListOfAUsersFilesHasWhatWasNotShipped() {
        extract(holder, "file");
        try (Channels channels = new Channels()) {
            assertEquals(
                    1,
                    NamesGrpc.newBlockingStub(channels.control(system.supernodeAddress()))
                            .listOwned(ListOwnedRequest.newBuilder().setUid(5).build())
                            .getNamesCount());
        }
        assertEquals(Map.of(), holder.calls(() -> holder.put("next", DATA)), "the lease is kept");
    }

    @Test
    void aColdStatOfAThousandFilesTakesTenRequestsAtMost() {
        List<String> names = IntStream.range(0, 1_000).mapToObj(i -> "f" + i).toList();
        names.forEach(name -> holder.put(name, DATA));
        sync();
        TestMount cold = system.leasingMount().in("top");

        Map<String, Long> calls = cold.calls(() -> names.forEach(cold::stat));

        assertTrue(sum(calls) <= 10, calls.toString());
    }

    @Test
    void aSmallFileIsCopiedAndALargeOneCloned() {
        holder.put("small", DATA);
        holder.put("large", new byte[1 << 20]);
        TestMount.Fd target = holder.create("target");

        TestMount.assertErrno(Errno.EXDEV, () -> holder.copy(holder.open("small", 0), 0, target, 0, DATA.length));
        assertEquals(1 << 20, holder.copy(holder.open("large", 0), 0, target, 0, 1 << 20));
    }

    @Test
    void aTreeThatAnotherMountHasMadeIsRemovedWithFewGrants() {
        List<String> names = IntStream.range(0, 60).mapToObj(i -> "d" + i).toList();
        TestMount made = other.in("old");
        names.forEach(name -> made.in(name).put("file", DATA));
        TestMount old = holder.in("old");

        Map<String, Long> calls = holder.calls(() -> names.forEach(name -> {
            old.in(name).unlink("file");
            old.removeDirectory(name);
        }));

        assertTrue(
                calls.getOrDefault("Leases/AcquireLease", 0L) + calls.getOrDefault("Names/Execute", 0L) <= 15,
                calls.toString());
        assertEquals(Map.of(), made.list());
    }

    @Test
    void filesWithOtherLinksAreRemovedWithFewGrants() {
        TestMount made = other.in("old");
        for (int i = 0; i < 100; i++) {
            made.close(made.create("kept" + i));
            made.link("kept" + i, "removed" + i);
        }
        TestMount old = holder.in("old");

        Map<String, Long> calls = holder.calls(() -> IntStream.range(0, 100).forEach(i -> old.unlink("removed" + i)));

        assertTrue(
                calls.getOrDefault("Leases/AcquireLease", 0L) + calls.getOrDefault("Names/Execute", 0L) <= 8,
                calls.toString());
        assertEquals(100, made.list().size());
        assertEquals(1, made.stat("kept99").linkCount());
    }

    @Test
    void aDeepTreeIsRemovedWithoutRecallingOwnLeases() {
        plant(other.in("old"), 5);
        Map<String, Long> calls = holder.calls(() -> clear(holder.in("old"), 5));
        assertTrue(calls.getOrDefault("Names/Execute", 0L) <= 10, calls.toString());
        assertTrue(calls.getOrDefault("Leases/AcquireLease", 0L) <= 31, calls.toString());
        assertEquals(Map.of(), other.in("old").list());
    }

    /** Too few entries in each directory for a run of changes. */
    private static void plant(TestMount directory, int depth) {
        if (depth > 0) {
            List.of("a", "b").forEach(name -> plant(directory.in(name), depth - 1));
        }
        directory.put("file", DATA);
    }

    private static void clear(TestMount directory, int depth) {
        for (String name : depth > 0 ? List.of("a", "b") : List.<String>of()) {
            clear(directory.in(name), depth - 1);
            directory.removeDirectory(name);
        }
        directory.unlink("file");
    }
}
