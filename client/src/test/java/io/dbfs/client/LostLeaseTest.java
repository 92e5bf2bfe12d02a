package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.TestMount.Fd;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A mount is disconnected for longer than its lock lease. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class LostLeaseTest {
    private static final Lock EXCLUSIVE = new Lock(false, true, 0, Long.MAX_VALUE, 42);

    private final CutOff network = new CutOff();
    private final InstantTimeouts renewals = new InstantTimeouts();
    private TestSystem system;
    private TestMount cutOff;
    private TestMount other;
    private Fd first;
    private Fd second;

    @BeforeEach
    void start() throws IOException {
        system = new TestSystem(Duration.ofSeconds(3));
        cutOff = system.patientMount(network, renewals);
        other = system.patientMount();
        other.put("file", "as it was".getBytes(StandardCharsets.UTF_8));
        first = cutOff.open("file", TestMount.READ_WRITE);
        second = other.open("file", TestMount.READ_WRITE);
    }

    @AfterEach
    void stop() {
        renewals.end();
        network.mend();
        system.close();
    }

    private static LockOwner owner(Fd fd) {
        return new LockOwner(fd.inode(), fd.handle(), 1);
    }

    private static boolean take(TestMount mount, Fd fd) {
        try {
            mount.fileSystem.lock(owner(fd), EXCLUSIVE, false).ask(Caller.ROOT).join();
            return true;
        } catch (FsException e) {
            assertEquals(Errno.EAGAIN, e.errno());
            return false;
        }
    }

    /** Waits until another mount gets the lock. */
    private void loseTheLock() {
        take(cutOff, first);
        cutOff.write(first, 0, "never to be seen");
        network.cut();
        Await.until("the lock is free", () -> take(other, second));
    }

    @Test
    void whatItWroteUnderTheLockIsDiscarded() {
        loseTheLock();
        other.write(second, 0, "kept");
        other.fileSystem.unlock(owner(second), EXCLUSIVE);
        network.mend();
        Await.until("the loss is noticed", () -> fails(Errno.EIO, () -> cutOff.write(first, 0, "neither to be seen")));
        TestMount.assertErrno(Errno.EIO, () -> cutOff.fileSystem.flush(first.inode(), first.handle()));
        assertThrows(
                FsException.class,
                () -> cutOff.fileSystem.closingOwner(owner(first)).run());
        cutOff.fileSystem.release(first.inode(), first.handle());
        assertEquals("keptt was", cutOff.text(cutOff.open("file", 0)));
        assertEquals("keptt was", other.text(second));
    }

    @Test
    void anOwnerThatClosesAnotherHandleOfTheFileLeavesNothingToCommit() {
        loseTheLock();
        network.mend();
        Fd reading = cutOff.open("file", 0);
        Await.until("the loss is noticed", () -> fails(Errno.EIO, () -> cutOff.read(reading, 0, 1)));
        TestMount.assertErrno(
                Errno.EIO,
                () -> cutOff.fileSystem
                        .closingOwner(new LockOwner(first.inode(), reading.handle(), 1))
                        .run());
        TestMount.assertErrno(Errno.EIO, () -> cutOff.fileSystem.flush(first.inode(), first.handle()));
        assertEquals("as it was", other.text(other.open("file", 0)));
        cutOff.fileSystem.release(first.inode(), first.handle());
        assertEquals("as it was", other.text(other.open("file", 0)));
    }

    @Test
    void aLockThatWasClosedDuringAnOutageIsReleasedAfterwards() {
        assertTrue(take(cutOff, first));
        expireOnTheMount();
        cutOff.fileSystem.release(first.inode(), first.handle());
        renewals.end();
        assertTrue(take(cutOff, cutOff.create("another")));
        Await.until("the lock is free", () -> take(other, second));
    }

    @Test
    void aLockAndItsDataSurviveIfTheClusterHasKeptTheLease() {
        assertTrue(take(cutOff, first));
        cutOff.write(first, 0, "so");
        expireOnTheMount();
        renewals.end();
        cutOff.fsync(first);
        assertEquals("so it was", other.text(other.open("file", 0)));
        assertFalse(take(other, second));
    }

    /** The cluster continues a lease that has expired on the mount, as it does after its own restart. */
    private void expireOnTheMount() {
        Fd waiting = cutOff.open("file", TestMount.READ_WRITE);
        CompletableFuture<Void> wait = cutOff.fileSystem
                .lock(new LockOwner(waiting.inode(), waiting.handle(), 2), EXCLUSIVE, true)
                .ask(Caller.ROOT);
        renewals.loseReplies("Locks/KeepLocks");
        Await.until("the lease has expired on the mount", wait::isCompletedExceptionally);
    }

    private static boolean fails(Errno errno, Runnable call) {
        try {
            call.run();
            return false;
        } catch (FsException e) {
            assertEquals(errno, e.errno());
            return true;
        }
    }

    @Test
    void writesOfAReleasedDelegatedLockAreFenced() {
        TestMount delegate = system.leasingMount(network);
        Fd fd = delegate.open("file", TestMount.READ_WRITE);
        assertTrue(take(delegate, fd));
        delegate.write(fd, 0, "never to be seen");
        network.cut();
        delegate.fileSystem.unlock(owner(fd), EXCLUSIVE);

        assertTrue(take(other, second), "a request that does not block waits until the delegation has expired");
        other.write(second, 0, "kept");
        other.fileSystem.unlock(owner(second), EXCLUSIVE);
        network.mend();

        TestMount.assertErrno(Errno.EIO, () -> delegate.fileSystem.flush(fd.inode(), fd.handle()));
        assertTrue(take(delegate, fd));
        assertEquals("keptt was", delegate.text(fd));
    }
}
