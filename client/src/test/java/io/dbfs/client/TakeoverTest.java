package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.proto.MirrorChange;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a successor recovers after a crash, as another mount sees it. */
@Timeout(60)
final class TakeoverTest {
    private static final Lock EXCLUSIVE = new Lock(false, true, 0, Long.MAX_VALUE, 42);

    private TestSystem system;
    private TestMount other;
    private @Nullable MortalMount started;

    @BeforeEach
    void startSystem() throws IOException {
        system = new TestSystem();
        other = system.watchfulMount().in("work");
    }

    @AfterEach
    void stop() {
        if (started != null) {
            started.close();
        }
        system.close();
    }

    private void start(boolean leases) {
        started = new MortalMount(system, leases);
        // Enough changes for the mount to lease the directory, if it may.
        for (int i = 0; i < 20; i++) {
            here().put("warm", new byte[0]);
            here().unlink("warm");
        }
    }

    private MortalMount mount() {
        return Objects.requireNonNull(started);
    }

    private TestMount here() {
        return mount().daemon().in("work");
    }

    private String stored(String name) {
        return new String(other.get(name), StandardCharsets.UTF_8);
    }

    private void crashDuring(Consumer<TestMount> request) {
        boolean _ = mount().crashDuring(daemon -> {
            request.accept(daemon.in("work"));
            return true;
        });
    }

    private boolean isLocked(Fd theirs) {
        return other.fileSystem
                .testLock(new LockOwner(theirs.inode(), theirs.handle(), 2), EXCLUSIVE)
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writtenDataAndItsHandleSurvive(boolean leases) {
        start(leases);
        byte[] large = new byte[(5 << 20) / 2];
        new Random(1).nextBytes(large);
        here().put("closed", "closed".getBytes(StandardCharsets.UTF_8));
        Fd small = here().create("small");
        here().write(small, 0, "before");
        Fd big = here().create("large");
        here().write(big, 0, large);

        mount().crash();
        here().write(small, 6, " after");
        here().fsync(small);

        assertEquals("closed", stored("closed"));
        assertEquals("before after", stored("small"));
        assertArrayEquals(large, other.get("large"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changesOfNamesTakeEffectOnce(boolean leases) {
        start(leases);
        Fd created = mount().crashDuring(daemon -> daemon.in("work").create("a"));
        here().write(created, 0, "text");
        here().close(created);
        crashDuring(daemon -> daemon.link("a", "b"));
        crashDuring(daemon -> daemon.rename("b", "c"));
        crashDuring(daemon -> daemon.unlink("a"));

        assertEquals(Map.of("c", 4L), other.list());
    }

    @ParameterizedTest
    @ValueSource(ints = {TestMount.APPEND, TestMount.APPEND | TestMount.SYNC})
    void anAppendTakesEffectOnce(int flags) {
        start(false);
        here().put("log", new byte[0]);
        Fd log = here().open("log", TestMount.READ_WRITE | flags);
        here().write(log, 0, "one ");
        crashDuring(daemon -> daemon.write(log, 4, "two "));
        here().write(log, 8, "three");
        crashDuring(daemon -> daemon.fsync(log));

        assertEquals("one two three", stored("log"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletedFileStaysOpen(boolean leases) {
        start(leases);
        Fd fd = here().create("deleted");
        here().write(fd, 0, "still here");
        here().unlink("deleted");

        mount().crash();
        mount().crash();

        assertEquals("still here", here().text(fd));
        assertEquals(Set.of(), other.list().keySet());
    }

    @Test
    void truncatedDataDoesNotReturn() {
        start(false);
        Fd fd = here().create("file");
        here().write(fd, 0, "kept and cut");
        crashDuring(daemon -> daemon.truncate(fd, 4));

        assertEquals("kept", stored("file"));
    }

    @Test
    void aLockIsHeldUntilTheSuccessorReleasesIt() {
        start(false);
        here().put("file", new byte[1]);
        Fd ours = here().open("file", TestMount.READ_WRITE);
        Fd theirs = other.open("file", TestMount.READ_WRITE);
        LockOwner owner = new LockOwner(ours.inode(), ours.handle(), 1);
        crashDuring(daemon -> daemon.fileSystem
                .lock(owner, EXCLUSIVE, false)
                .ask(daemon.caller)
                .join());
        here().write(ours, 0, "under the lock");
        mount().crash();
        assertTrue(isLocked(theirs));

        here().fileSystem.unlock(owner, EXCLUSIVE);

        Await.until("the lock is released", () -> !isLocked(theirs));
        assertEquals("under the lock", stored("file"));
    }

    @Test
    void aHandleThatCannotBeRestoredFails() {
        start(false);
        Fd fd = here().create("file");
        here().write(fd, 0, "text");

        mount().crashAndLose(fd);

        TestMount.assertErrno(Errno.EIO, () -> here().write(fd, 4, "more"));
        TestMount.assertErrno(Errno.EIO, () -> here().fsync(fd));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSuccessorKeepsTheDataOfAClosedFileThroughAnOutage(boolean applied) throws Exception {
        start(false);
        here().close(here().create("log"));
        Fd fd = here().open("log", TestMount.READ_WRITE | TestMount.APPEND);
        here().write(fd, 0, "once");
        InstantTimeouts outage = mount().outage;
        if (applied) {
            outage.loseReplies("Contents/Execute");
        } else {
            outage.loseRequests("Contents/Execute");
        }
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> here().close(fd));
        TestMount first = mount().daemon();
        FutureTask<Boolean> takeover = new FutureTask<>(mount()::crash, true);
        DaemonThreads.start("takeover", takeover);
        Await.until("the successor has connected", () -> !mount().daemon().equals(first));
        outage.awaitRetries();
        outage.awaitRetries();
        outage.end();
        assertTrue(takeover.get());
        assertEquals("once", stored("log"));
    }

    @Test
    void aSuccessorThatRepeatsACommitRecordsAConfirmedReplicaFirst() {
        start(false);
        Fd fd = here().create("file");
        here().write(fd, 0, new byte[1 << 20]);
        mount().outage.loseRequests("Contents/Execute");
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> here().close(fd));

        mount().silent.headUnsynced(mount()::crashAndEndOutage);
        assertEquals(Set.of(system.firstReplicaOf(fd.inode())), mount().silent.reached());
    }

    @Test
    void theUnreportedLossOfAClosedFileSurvives() {
        start(false);
        Fd fd = here().create("file");
        Objects.requireNonNull(here().fileSystem.mount.open.get(fd.inode()))
                .errors()
                .add(new FsException(Errno.ENOSPC));
        TestMount.assertErrno(Errno.ENOSPC, () -> here().close(fd));
        mount().crash();
        TestMount.assertErrno(Errno.ENOSPC, () -> here().fsync(here().open("file", 0)));
        mount().crash();
        here().fsync(here().open("file", 0));
    }

    @Test
    void aSuccessorSyncsTheFilesThatWereClosedWithTooFewDurableReplicas() {
        start(false);
        mount().silent.halfSynced(() -> here().put("file", new byte[1 << 20]));
        mount().crash();
        assertEquals(
                List.of(here().inode("file")), here().fileSystem.mount.unsynced.list());
        here().syncDirectory();
        assertEquals(List.of(), here().fileSystem.mount.unsynced.list());
    }

    @Test
    void aSuccessorCompletesAnUnlockThatTimedOut() {
        start(false);
        Fd fd = here().create("file");
        LockOwner owner = new LockOwner(fd.inode(), fd.handle(), 1);
        here().fileSystem.lock(owner, EXCLUSIVE, false).ask(Caller.ROOT).join();
        mount().outage.loseRequests("Locks/Execute");
        TestMount.assertErrno(Errno.ETIMEDOUT, () -> here().fileSystem.unlock(owner, EXCLUSIVE));
        mount().crash();
        mount().outage.end();
        Fd theirs = other.open("file", 0);
        Await.until("the lock is free", () -> !isLocked(theirs));
    }

    @Test
    void aSuccessorStoresDataAgainWhoseChunksHaveExpired() {
        start(false);
        here().write(here().create("file"), 0, "x".repeat(200_000));
        mount().crashAndRefuseOneCommit(Errno.ESTALE);
        assertEquals(200_000, stored("file").length());
    }

    @Test
    @Tag("slow")
    void aSuccessorMovesStoredChunksToTheClusterThatHasTakenOver() throws IOException {
        start(false);
        Fd fd = here().create("file");
        MemoryCluster mirror = system.startMirror(false);
        try (mirror) {
            here().write(fd, 0, "x".repeat(2_500_000));
            system.awaitChangeOfMirror(MirrorChange.FAIL);
            mount().crash();
            assertEquals(2_500_000, other.get("file").length);
        }
    }
}
