package io.dbfs.client.lock;

import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.kept.LockRecords;
import io.dbfs.client.lock.LockLedger.Deferred;
import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.model.lock.LockCommand;
import io.dbfs.client.model.lock.LockOutcome;
import io.dbfs.client.model.lock.LockRequest;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.kept.KeptRecord;
import io.dbfs.rpc.process.SlowWait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this mount's lock requests to one cluster, under one lease, and records their outcomes in a {@link LockLedger}.
 * Thread-safe; requests block.
 */
final class ClusterLocks {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLocks.class);
    /** Attempts to start a lease while the cluster is still ending the previous one. */
    private static final int BEGIN_ATTEMPTS = 12;

    private final LocksClient client;

    private final long holder;
    private final LongSupplier nanoTime;
    private final Executor workers;
    private final LockLedger ledger;
    private final LockRenewals renewals;
    private final LockKeeper keeper;
    private final LockRecords records;
    private final SlowLockWaits slowWaits;

    /** {@code settle} waits until closed locks of a file are released. */
    ClusterLocks(
            LocksClient client,
            Consumer<InodeId> settle,
            long holder,
            LongSupplier nanoTime,
            Executor workers,
            ThreadFactory threads,
            LockRecords records) {
        this.records = records;
        this.client = client;

        this.holder = holder;
        this.nanoTime = nanoTime;
        this.workers = workers;
        this.ledger = new LockLedger(holder, workers, this::keep, records);
        this.renewals = new LockRenewals(ledger, client, this::sendDeferred, settle, nanoTime, workers);
        this.keeper = new LockKeeper(renewals, threads);
        this.slowWaits = new SlowLockWaits(ledger, client, nanoTime, workers);
    }

    private void keep() {
        keeper.keep();
    }

    LockLedger ledger() {
        return ledger;
    }

    LockRecords records() {
        return records;
    }

    /** Continues the lease under which an earlier daemon has held locks. If that has expired, they are lost. */
    void restore(List<LockRecords.InheritedHold> inherited) {
        ledger.restore(inherited, nanoTime.getAsLong());
        renewals.renewNow();
        keep();
    }

    /** Releases all locks and waits of an owner that ended under an earlier daemon, including a grant that was never recorded. */
    void releaseInherited(Owner owner) {
        try {
            if (ledger.grants(owner) > 0 || ledger.isLost(owner)) {
                releaseOwner(owner);
            } else {
                LockCommand release = new LockCommand.ReleaseOwner(owner.inode(), owner.id(), true);
                LockOutcome unused = client.execute(new LockRequest(holder, ledger.leaseNumber(), release));
            }
        } catch (FsException e) {
            LOG.info(
                    "locks of a closed owner of {} were not released; they end with their lease: {}",
                    owner.inode(),
                    e.getMessage());
        }
    }

    /** See {@link SlowLockWaits#slow}. */
    List<SlowWait> slow(Duration limit) {
        return slowWaits.slow(limit);
    }

    /**
     * Requests a lock. EAGAIN if it is taken and the request does not wait.
     *
     * @return a wait, which is already complete if the lock was free
     */
    LockWait acquire(Owner owner, LockCommand.Acquire request) {
        ledger.requireKept(owner);
        ledger.begin(owner);
        LockOutcome reply;
        try {
            reply = send(request);
            if (reply.result() == LockOutcome.Result.BUSY && reply.retry()) {
                // The conflicting locks belonged to closed files of another mount and are released now.
                reply = send(request);
            }
        } catch (FsException e) {
            // Without a reply, the lock may have been granted.
            ledger.end(owner, e.errno() == Errno.ETIMEDOUT || e.errno() == Errno.EIO || e.errno() == Errno.EINTR);
            throw e;
        }
        if (reply.result() == LockOutcome.Result.BUSY) {
            ledger.end(owner, reply.ownerHolds());
            throw new FsException(Errno.EAGAIN, "locked by another owner");
        }
        LockWait wait = new LockWait(this::cancel, owner, reply.ticket(), request.lock(), nanoTime.getAsLong());
        boolean done = reply.result() == LockOutcome.Result.DONE;
        if (!ledger.enter(wait, done, reply.lease().number())) {
            throw new FsException(Errno.ENOLCK, "the lock lease ended");
        }
        if (done) {
            wait.granted().complete(reply.contents());
        }
        return wait;
    }

    /** Releases a byte range. EIO if the locks were lost before. */
    void release(Owner owner, LockCommand request) {
        ledger.requireNotLost(owner);
        long grants = ledger.grants(owner);
        if (grants < 0) {
            return;
        }
        if (!send(request).ownerHolds()) {
            ledger.forget(owner, grants);
        }
    }

    /** Releases a granted lock that its requester abandoned. Retried later on failure. */
    void giveBack(Owner owner, LockCommand request) {
        long grants = ledger.grants(owner);
        if (grants < 0) {
            return;
        }
        try {
            if (!send(request).ownerHolds()) {
                ledger.forget(owner, grants);
            }
        } catch (FsException e) {
            ledger.defer(new Deferred(request, reply -> {}), e);
        }
    }

    /** Releases all locks of an owner; retried later on failure. EIO if they were lost before. */
    void releaseOwner(Owner owner) {
        ledger.requireNotLost(owner);
        long grants = ledger.grants(owner);
        if (grants < 0) {
            return;
        }
        LockCommand release = new LockCommand.ReleaseOwner(owner.inode(), owner.id(), !ledger.hasPending(owner));
        try {
            send(release);
        } catch (FsException e) {
            KeptRecord hold = ledger.retainHold(owner);
            ledger.defer(new Deferred(release, reply -> hold.release()), e);
        }
        ledger.forget(owner, grants);
    }

    /**
     * Cancels a queued request on another thread. The wait ends only with the cluster's reply, because the lock may have been
     * granted meanwhile and must then be released.
     */
    private void cancel(LockWait wait) {
        LockCommand request = new LockCommand.CancelWait(wait.owner().inode(), wait.ticket());
        Deferred cancel = new Deferred(request, reply -> ledger.cancelled(wait, reply));
        workers.execute(() -> sendOrDefer(cancel));
    }

    private LockOutcome send(LockCommand command) {
        for (int attempt = 1; ; attempt++) {
            long sent = nanoTime.getAsLong();
            long used = ledger.leaseNumber();
            try {
                LockOutcome reply = client.execute(new LockRequest(holder, used, command));
                ledger.update(sent, reply);
                return reply;
            } catch (FsException e) {
                if (e.errno() != Errno.ESTALE) {
                    throw e;
                }
                boolean again = used == 0 ? attempt < BEGIN_ATTEMPTS : ledger.ended(used);
                if (!again) {
                    throw new FsException(Errno.ENOLCK, "lock lease " + used + " ended", e);
                }
                keeper.pause();
            }
        }
    }

    /** Sends the requests that failed before. */
    private void sendDeferred() {
        ledger.takeDeferred().forEach(this::sendOrDefer);
    }

    private void sendOrDefer(Deferred request) {
        try {
            request.then().accept(send(request.command()));
        } catch (FsException e) {
            ledger.defer(request, e);
        }
    }

    /** Called when the mount closes. Releases all locks if the cluster can be reached. */
    void close() {
        long ending = ledger.endLease();
        keeper.close();
        if (ending == 0) {
            return;
        }
        LockRequest drop = new LockRequest(holder, ending, new LockCommand.DropHolder());
        try {
            while (client.execute(drop).more()) {
                LOG.debug("more locks to drop");
            }
        } catch (FsException e) {
            LOG.warn("releasing locks failed; they will expire with their lease: {}", e.getMessage());
        }
    }
}
