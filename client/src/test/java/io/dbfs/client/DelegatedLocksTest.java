package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.proto.ListLocksReply;
import io.dbfs.proto.ListLocksRequest;
import io.dbfs.proto.LocksGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.RpcCounter;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repeats the tests of locks with mounts that obtain delegations, and tests what is special about those. */
final class DelegatedLocksTest extends LocksTest {
    private static final String COMMANDS = "Locks/Execute";
    private static final Lock BYTE = lock(true, 0, 0);

    @Override
    TestMount mount() {
        return system.leasingMount();
    }

    private static CompletableFuture<Void> await(TestMount mount, LockOwner owner) {
        return mount.fileSystem.lock(owner, BYTE, true).ask(Caller.ROOT);
    }

    private void lockAndUnlock(TestMount mount, Fd fd) {
        take(mount, fd, BYTE);
        mount.fileSystem.unlock(owner(fd, 1), BYTE);
    }

    private static long commits(TestMount mount, Runnable action) {
        return mount.calls(action).getOrDefault(COMMANDS, 0L);
    }

    @Test
    @Override
    void requestsStayWithinTheirBudget() {
        long commits = commits(
                one,
                () -> IntStream.rangeClosed(1, 4)
                        .mapToObj(id -> owner(first, id))
                        .map(program -> CompletableFuture.runAsync(
                                () -> {
                                    for (int i = 0; i < 250; i++) {
                                        await(one, program).join();
                                        one.fileSystem.unlock(program, BYTE);
                                    }
                                },
                                task -> DaemonThreads.start("program", task)))
                        .toList()
                        .forEach(CompletableFuture::join));
        assertTrue(commits <= 3, "commits for 1,000 locks and unlocks: " + commits);
    }

    @Test
    void mountsThatAlternateNeedOneCommitPerCall() {
        lockAndUnlock(one, first);
        lockAndUnlock(two, second);
        assertEquals(100, commits(one, () -> {
            for (int i = 0; i < 50; i++) {
                lockAndUnlock(one, first);
                lockAndUnlock(two, second);
            }
        }));
    }

    @Test
    void aFreeLockIsNotReportedAsHeld() {
        lockAndUnlock(one, first);
        assertEquals(Optional.empty(), two.fileSystem.testLock(owner(second, 1), BYTE));
    }

    @Test
    void aMountWithoutDelegationsRecallsThem() {
        TestMount plain = system.patientMount();
        Fd third = plain.open("file", TestMount.READ_WRITE);
        take(one, first, BYTE);
        one.write(first, 0, "before the downgrade");
        take(one, first, lock(false, 0, 0));
        take(plain, third, lock(false, 0, 0));
        assertTrue(plain.text(third).startsWith("before the downgrade"));
    }

    @Test
    void anUnlockStartsTheCommitForReadersWithoutLocks() {
        take(one, first, BYTE);
        one.write(first, 0, "unlocked");
        one.fileSystem.unlock(owner(first, 1), BYTE);
        Await.until("the data is committed", () -> two.text(second).startsWith("unlocked"));
    }

    @Test
    void aLockShowsWhatAProgramWithoutLocksHasCommitted() {
        lockAndUnlock(one, first);
        assertEquals(100, one.read(first, 0, 200).length);
        two.write(second, 0, "no lock");
        two.close(second);
        take(one, first, BYTE);
        assertTrue(one.text(first).startsWith("no lock"));
    }

    @Test
    void aWaitKeepsItsPlaceAfterARecall() {
        take(one, first, BYTE);
        CompletableFuture<Void> local = await(one, owner(first, 2));
        CompletableFuture<Void> remote = await(two, owner(second, 1));
        assertTrue(two.fileSystem.testLock(owner(second, 2), BYTE).isPresent());
        one.fileSystem.unlock(owner(first, 1), BYTE);
        local.join();
        assertFalse(remote.isDone());
        one.fileSystem.unlock(owner(first, 2), BYTE);
        remote.join();
    }

    @Test
    void aDeadlockThroughTwoDelegatedFilesIsDetected() {
        Fd theirs = two.create("other");
        Fd ours = one.open("other", TestMount.READ_WRITE);
        take(one, first, BYTE);
        take(two, theirs, BYTE);
        CompletableFuture<Void> waiting = wait(one, ours, BYTE);
        TestMount.assertErrno(Errno.EDEADLK, () -> wait(two, second, BYTE));
        two.fileSystem.unlock(owner(theirs, 1), BYTE);
        waiting.join();
    }

    @Test
    void administratorsSeeTheCurrentLocks() {
        lockAndUnlock(one, first);
        take(one, first, lock(true, 7, 7));
        try (Channels admin = new Channels()) {
            ListLocksReply listed = LocksGrpc.newBlockingStub(
                            admin.control(system.cluster().leaderAddress()))
                    .listLocks(ListLocksRequest.getDefaultInstance());
            assertEquals(
                    List.of(7L),
                    listed.getLocksList().stream()
                            .map(held -> held.getRange().getStart())
                            .toList());
        }
    }

    @Test
    void anIdleDelegationIsReturned() {
        RpcCounter calls = new RpcCounter();
        TestMount idle = system.leasingMount(calls);
        lockAndUnlock(idle, idle.open("file", TestMount.READ_WRITE));
        Await.until("the delegation is returned", () -> calls.counts().getOrDefault("dbfs.v1." + COMMANDS, 0L) == 2);
    }

    @Test
    void aTakeoverKeepsDelegatedLocksAndTheWritesOfReleasedOnes() {
        try (MortalMount mortal = new MortalMount(system, true)) {
            Fd fd = mortal.daemon().open("file", TestMount.READ_WRITE);
            take(mortal.daemon(), fd, BYTE);
            take(mortal.daemon(), fd, lock(true, 1, 1));
            mortal.daemon().write(fd, 0, "inherited");
            mortal.outage.loseRequests("Contents/Execute|" + COMMANDS);
            mortal.daemon().fileSystem.unlock(owner(fd, 1), BYTE);
            mortal.crashAndEndOutage();
            mortal.crash();

            take(two, second, BYTE);
            assertTrue(two.text(second).startsWith("inherited"));
            TestMount.assertErrno(Errno.EAGAIN, () -> take(two, second, lock(true, 1, 1)));
            mortal.daemon().fileSystem.unlock(owner(fd, 1), lock(true, 1, 1));
            take(two, second, lock(true, 1, 1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnlockThatWaitedForAnOutageBlocksNobodyAfterwards(boolean testsOnTheSameMount) {
        InstantTimeouts outage = new InstantTimeouts();
        TestMount mount = system.leasingMount(outage);
        // In a single round, the periodic retry of the release could come in time by chance.
        for (int round = 0; round < 20; round++) {
            Fd theirs = two.create("round" + round);
            two.fsync(theirs);
            Fd fd = mount.open("round" + round, TestMount.READ_WRITE);
            take(mount, fd, BYTE);
            outage.loseRequests("Contents/Execute");
            mount.write(fd, 0, "late");
            TestMount.assertErrno(Errno.EIO, () -> mount.fsync(fd));
            mount.fileSystem.unlock(owner(fd, 1), BYTE);
            outage.end();
            mount.fsync(fd);

            if (testsOnTheSameMount) {
                assertEquals(Optional.empty(), mount.fileSystem.testLock(owner(fd, 2), BYTE));
            }
            take(two, theirs, BYTE);
            assertEquals("late", two.text(theirs));
        }
    }

    @Test
    void aNewMirrorEndsADelegationThatIsInUse() throws IOException {
        lockAndUnlock(one, first);
        MemoryCluster mirror = system.startMirror(false);
        try (mirror) {
            Await.until(
                    "every call is a commit",
                    () -> commits(one, () -> IntStream.range(0, 5).forEach(i -> lockAndUnlock(one, first))) == 10);
        }
    }

    @Test
    void aTableWithManyRangesReturnsToTheCluster() {
        IntStream.range(0, 200).forEach(i -> take(one, first, lock(true, 2L * i, 2L * i)));
        assertEquals(1, commits(one, () -> take(one, first, lock(true, 500, 500))));
        TestMount.assertErrno(Errno.EAGAIN, () -> take(two, second, lock(true, 100, 100)));
    }

    @Test
    void aGrantedLockIsReportedEvenIfTheAttributesAreUnavailable() {
        InstantTimeouts outage = new InstantTimeouts();
        TestMount mount = system.leasingMount(outage);
        Fd fd = mount.open("file", TestMount.READ_WRITE);
        lockAndUnlock(mount, fd);
        two.truncate(second, 1);
        outage.loseRequests("Contents/Stat");
        take(mount, fd, BYTE);
        TestMount.assertErrno(Errno.EAGAIN, () -> take(two, second, BYTE));
    }
}
