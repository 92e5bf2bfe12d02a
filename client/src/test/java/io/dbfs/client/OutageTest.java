package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.client.contents.HomeCluster;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.cluster.chunk.store.MemoryChunkStore;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.NodeId;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.proto.MirrorChange;
import io.dbfs.rpc.request.SlowWait;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An outage that exceeds the operation timeout fails calls, but loses no accepted write and leaves no lock behind. */
@Timeout(120)
final class OutageTest {
    private static final String COMMITS = "Contents/Execute";
    private static final String LOCKS = "Locks/Execute";
    private static final Lock EXCLUSIVE = new Lock(false, true, 0, Long.MAX_VALUE, 42);

    private final InstantTimeouts outage = new InstantTimeouts();
    private TestSystem system;
    private TestMount mount;
    private TestMount other;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem();
        mount = system.patientMount(outage);
        other = system.watchfulMount();
    }

    @AfterEach
    void stop() {
        outage.end();
        system.close();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    private String committed(String name) {
        return new String(other.get(name), StandardCharsets.UTF_8);
    }

    private static LockOwner owner(Fd fd) {
        return new LockOwner(fd.inode(), fd.handle(), 1);
    }

    private static void lock(TestMount on, Fd fd) {
        on.fileSystem.lock(owner(fd), EXCLUSIVE, false).ask(Caller.ROOT).join();
    }

    private boolean isLocked(String name) {
        Fd fd = other.open(name, 0);
        boolean locked = other.fileSystem.testLock(owner(fd), EXCLUSIVE).isPresent();
        other.close(fd);
        return locked;
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 200_000, 3_000_000})
    void dataWhoseSyncTimedOutIsSyncedAfterTheOutage(int length) {
        Fd fd = mount.create("file");
        mount.write(fd, 0, random(length));
        outage.loseRequests(COMMITS);
        TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
        assertArrayEquals(random(length), mount.read(fd, 0, length));
        outage.end();
        mount.fsync(fd);
        assertArrayEquals(random(length), other.get("file"));
    }

    @Test
    void aClosedFileKeepsItsDataAndIsCommittedInTheBackground() {
        Fd fd = mount.create("file");
        mount.write(fd, 0, "accepted");
        outage.loseRequests(COMMITS);
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> mount.close(fd));
        assertEquals("accepted", new String(mount.get("file"), StandardCharsets.UTF_8));
        assertEquals(
                List.of(fd.inode().value()),
                mount.fileSystem.mount.flusher.stalled().stream()
                        .map(SlowWait::inode)
                        .toList());
        outage.end();
        Await.until("the data is committed", () -> committed("file").equals("accepted"));
        Await.until("the file is closed", () -> mount.fileSystem.mount.open.get(fd.inode()) == null);
    }

    @Test
    void anAppendWithoutAReplyIsAppliedOnce() {
        mount.close(mount.create("log"));
        Fd fd = mount.open("log", TestMount.READ_WRITE | TestMount.APPEND);
        mount.write(fd, 0, "one;");
        outage.loseReplies(COMMITS);
        TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
        mount.write(fd, 0, "two;");
        outage.awaitRetries();
        outage.end();
        mount.fsync(fd);
        assertEquals("one;two;", committed("log"));
        assertEquals("one;two;", mount.text(fd));
    }

    @Test
    @Tag("slow")
    void anAppendWithoutAReplyIsAppliedOnceAcrossAFailback() throws IOException {
        mount.close(mount.create("log"));
        MemoryCluster mirror = system.startMirror(false);
        try (mirror) {
            system.awaitChangeOfMirror(MirrorChange.FAIL);
            Fd fd = mount.open("log", TestMount.READ_WRITE | TestMount.APPEND);
            String large = "x".repeat(200_000);
            mount.write(fd, 0, large);
            mount.fsync(fd);
            outage.loseReplies(COMMITS);
            mount.write(fd, 0, large);
            TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
            assertEquals(400_000, committed("log").length());
            assertEquals(400_000, mount.stat(mount.open("log", 0)).sizeBytes());
            system.awaitChangeOfMirror(MirrorChange.RECOVER);
            outage.end();
            mount.fsync(fd);
            assertEquals(400_000, committed("log").length());
            assertEquals(large + large, mount.text(fd));
        }
    }

    @Test
    void aRepeatedCommitDoesNotOverwriteWhatAnotherMountWroteAfterIt() {
        Fd fd = mount.create("file");
        mount.write(fd, 0, random(200_000));
        outage.loseReplies(COMMITS);
        TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
        other.put("file", random(300_000));
        outage.end();
        mount.fsync(fd);
        assertArrayEquals(random(300_000), other.get("file"));
        assertArrayEquals(random(300_000), mount.get("file"));
    }

    @Test
    void aTruncationFollowsACommitThatTimedOut() {
        Fd fd = mount.create("file");
        mount.write(fd, 0, "long text");
        outage.loseRequests(COMMITS);
        TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
        outage.end();
        mount.truncate(fd, 4);
        mount.close(fd);
        assertEquals("long", committed("file"));
    }

    @Test
    void writesFailBeforeAStalledFileFillsTheBufferAndAllAcceptedOnesArrive() {
        byte[] block = random(1 << 20);
        Fd fd = mount.create("file");
        AtomicInteger accepted = new AtomicInteger();
        outage.loseRequests("Contents/Allocate");
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> {
            while (accepted.get() < 100) {
                mount.write(fd, (long) accepted.get() * block.length, block);
                accepted.incrementAndGet();
            }
        });
        mount.put("small", random(100));
        outage.end();
        mount.close(fd);
        Fd reading = other.open("file", 0);
        assertEquals((long) accepted.get() * block.length, other.stat(reading).sizeBytes());
        for (long at = 0; at < accepted.get(); at++) {
            assertArrayEquals(block, other.read(reading, at * block.length, block.length));
        }
    }

    @Test
    void theSyncOfADirectoryWaitsOnlyForTheClosedFilesBelowIt() {
        TestMount inner = mount.in("top").in("inner");
        Fd fd = inner.create("file");
        inner.write(fd, 0, "accepted");
        outage.loseRequests(COMMITS);
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> inner.close(fd));
        mount.in("unrelated").syncDirectory();
        TestMount.assertErrno(Errno.EIO, mount.in("top")::syncDirectory);
        TestMount.assertErrno(Errno.EIO, mount::syncDirectory);
        outage.end();
        mount.in("top").syncDirectory();
        assertEquals(8, other.in("top").in("inner").stat("file").sizeBytes());
    }

    @Test
    void aLockIsReleasedOnlyAfterTheDataWrittenUnderIt() {
        Fd fd = mount.create("file");
        lock(mount, fd);
        mount.write(fd, 0, "accepted");
        outage.loseRequests(COMMITS);
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> mount.close(fd));
        assertTrue(isLocked("file"));
        outage.end();
        Await.until("the lock is free", () -> !isLocked("file"));
        assertEquals("accepted", committed("file"));
    }

    @ParameterizedTest
    @ValueSource(strings = {COMMITS, LOCKS})
    void anUnlockThatTimedOutIsCompletedLater(String methods) {
        Fd fd = mount.create("file");
        lock(mount, fd);
        mount.write(fd, 0, "accepted");
        outage.loseRequests(methods);
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> mount.fileSystem.unlock(owner(fd), EXCLUSIVE));
        outage.end();
        Await.until("the lock is free", () -> !isLocked("file"));
        assertEquals("accepted", committed("file"));
    }

    @Test
    void aGrantWithoutAReplyIsReleasedAndDoesNotFenceLaterWrites() {
        Fd fd = mount.create("file");
        outage.loseReplies(LOCKS);
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> lock(mount, fd));
        outage.end();
        mount.write(fd, 0, "accepted");
        mount.fsync(fd);
        // This lock keeps the lease from expiring.
        lock(mount, mount.create("another"));
        Await.until("the lock is free", () -> !isLocked("file"));
    }

    private void refuseOnEachNode(int count) {
        for (int node = 1; node <= 3; node++) {
            system.cluster().store(node).refuseNext(count);
        }
    }

    @Test
    void aWriteWaitsForNodesThatAreStarting() {
        refuseOnEachNode(4);
        mount.put("file", random(200_000));
        refuseOnEachNode(0);
        assertArrayEquals(random(200_000), other.get("file"));
    }

    @Test
    void aReadWaitsForNodesThatAreStarting() {
        other.put("file", random(200_000));
        refuseOnEachNode(6);
        assertArrayEquals(random(200_000), mount.get("file"));
    }

    @Test
    void aChunkThatItsNodesHaveLostIsReportedInsteadOfAwaited() {
        Fd fd = mount.create("file");
        mount.write(fd, 0, random(1 << 20));
        AtomicInteger deleted = new AtomicInteger();
        Await.until("both replicas are deleted", () -> {
            for (int node = 1; node <= 3; node++) {
                MemoryChunkStore store = system.cluster().store(node);
                store.scan(entry -> {
                    store.delete(entry.id());
                    deleted.incrementAndGet();
                });
            }
            return deleted.get() >= 2;
        });
        TestMount.assertErrno(Errno.EIO, () -> mount.close(fd));
        assertEquals(0, mount.stat("file").sizeBytes());
    }

    @Test
    void theClusterTellsWhetherItStillHasTheNodesOfAChunk() {
        HomeCluster home = mount.fileSystem.mount.homes.of(new ClusterId(1));
        ChunkPlacement chunk = home.placements().take(1, Set.of());
        assertFalse(home.contents().hasLostNodesOf(chunk));
        assertTrue(home.contents().hasLostNodesOf(chunk.on(List.of(new ChunkReplica(new NodeId(1), "127.0.0.1:1")))));
    }

    @Test
    void theCallsOfAHardMountWaitUntilTheServersReturn() throws Exception {
        system.useHardMounts();
        TestMount hard = system.leasingMount(outage).in("leased");
        FileSystem kernel = hard.fileSystem.tracked();
        Fd fd = hard.create("file");
        hard.write(fd, 0, "accepted");
        assertWaitsFor("ShipJournal", () -> kernel.fsync(fd.inode(), fd.handle(), false));
        hard.write(fd, 0, random(200_000));
        assertWaitsFor(COMMITS, () -> kernel.flush(fd.inode(), fd.handle()));
        assertWaitsFor(
                LOCKS,
                () -> kernel.lock(owner(fd), EXCLUSIVE, false).ask(Caller.ROOT).join());
        // This recalls the delegation, under which the unlock would need no request.
        Fd theirs = other.in("leased").open("file", TestMount.READ_WRITE);
        assertTrue(other.fileSystem.testLock(owner(theirs), EXCLUSIVE).isPresent());
        assertWaitsFor(LOCKS, () -> kernel.unlock(owner(fd), EXCLUSIVE));
        assertArrayEquals(random(200_000), other.in("leased").get("file"));
    }

    private void assertWaitsFor(String methods, Runnable call) throws Exception {
        outage.loseRequests(methods);
        FutureTask<Boolean> program = new FutureTask<>(call, true);
        DaemonThreads.start("program", program);
        outage.awaitRetries();
        assertFalse(program.isDone());
        outage.end();
        assertTrue(program.get());
    }

    @Test
    void aSyncCoversDataThatIsOverwrittenWhileItWaits() throws Exception {
        HeldCalls placements = new HeldCalls("Contents/Allocate");
        TestMount waiting = system.patientMount(placements);
        Fd fd = waiting.create("file");
        waiting.write(fd, 0, random(200_000));
        waiting.fileSystem.mount.homes.of(new ClusterId(1)).placements().expire();
        placements.hold();
        FutureTask<Boolean> sync = new FutureTask<>(() -> waiting.fsync(fd), true);
        DaemonThreads.start("program", sync);
        Await.until("the sync is waiting", placements::areWaiting);
        waiting.write(fd, 0, "not synced");
        placements.release();
        assertTrue(sync.get());
        assertArrayEquals(random(200_000), other.get("file"));
        waiting.close(fd);
        assertTrue(committed("file").startsWith("not synced"));
    }

    @Test
    void aGrantWithoutAReplyIsReleasedWithoutTheOtherRangesOfItsOwner() {
        Lock held = new Lock(false, true, 0, 9, 42);
        Lock unanswered = new Lock(false, true, 10, 19, 42);
        Fd fd = mount.create("file");
        mount.fileSystem.lock(owner(fd), held, false).ask(Caller.ROOT).join();
        outage.loseReplies(LOCKS);
        for (Lock range : List.of(held, unanswered)) {
            TestMount.assertErrno(
                    Errno.ETIMEDOUT,
                    () -> mount.fileSystem
                            .lock(owner(fd), range, false)
                            .ask(Caller.ROOT)
                            .join());
        }
        outage.end();
        LockOwner theirs = owner(other.open("file", 0));
        Await.until(
                "the range is free",
                () -> other.fileSystem.testLock(theirs, unanswered).isEmpty());
        assertTrue(other.fileSystem.testLock(theirs, held).isPresent());
    }
}
