package io.dbfs.client.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class ClusterLocksTest {
    private static final InodeId FILE = new InodeId(5);

    /** The lease lasts 30 s. */
    @ParameterizedTest
    @CsvSource({"10, 3", "50, 5"})
    void aQueuedRequestFailsInAnOutageOnlyAfterTheLeaseAndTheOperationTimeout(int timeoutSeconds, int renewals) {
        AtomicInteger failed = new AtomicInteger();
        MemoryLocks cluster = new MemoryLocks();
        CompletableFuture<Void> outage = new CompletableFuture<>();
        cluster.beforeRenewal(() -> {
            failed.incrementAndGet();
            throw new FsException(Errno.ETIMEDOUT);
        });
        LockTimeouts timeouts = new LockTimeouts(
                Duration.ofSeconds(timeoutSeconds), false, () -> TimeUnit.SECONDS.toNanos(10L * failed.get()));
        ClusterLocks locks = new ClusterLocks(
                cluster,
                inode -> {},
                inode -> {},
                false,
                7,
                timeouts,
                Runnable::run,
                Runnable::run,
                renewer -> new Thread(() -> {
                    outage.join();
                    renewer.run();
                }),
                new LockRecords(KeptStore.NONE, new ClusterId(1)));
        try {
            assertTrue(acquire(locks, 1).granted().isDone());
            CompletableFuture<?> queued = acquire(locks, 2).granted();
            CompletableFuture<Integer> failedAtEnd = queued.handle((granted, failure) -> failed.get());

            outage.complete(null);

            assertEquals(renewals, failedAtEnd.join());
            assertTrue(queued.isCompletedExceptionally());
        } finally {
            locks.close();
        }
    }

    @Test
    void aCancelledRequestIsNotGrantedByARenewalThatOvertakesTheReply() {
        LockLedger ledger =
                new LockLedger(7, Runnable::run, () -> {}, new LockRecords(KeptStore.NONE, new ClusterId(1)));
        LockWait wait = new LockWait(cancelled -> {}, new Owner(FILE, 1), 9, HeldRanges.WHOLE_FILE, 0);
        ledger.begin(wait.owner());
        assertTrue(ledger.enter(wait, false, 0));
        assertTrue(ledger.beginCancel(wait));
        ledger.grant(List.of(new LockEvents.Grant(9, ContentsAttributes.none(FILE), false)));
        assertFalse(wait.granted().isDone());
    }

    private static LockWait acquire(ClusterLocks locks, long owner) {
        return locks.acquire(
                Intent.NONE,
                new Owner(FILE, owner),
                new LockCommand.Acquire(FILE, owner, new Lock(true, true, 0, Long.MAX_VALUE, 0), true));
    }
}
