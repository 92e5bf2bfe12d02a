package io.dbfs.client.lock;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this mount's lock requests to one cluster, under one lease, and records their outcomes in a {@link LockLedger}.
 * Thread-safe; requests block.
 */
final class ClusterLocks {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLocks.class);
    /** The first repetitions of an undecided request need no pause, because they follow the return of a delegation. */
    private static final int ATTEMPTS_WITHOUT_PAUSE = 3;

    /** Each request that waits for an unresponsive mount occupies one of the threads that serve the kernel. */
    private static final int SLOW_RECALLS_MAX = 16;

    private static final String RENEWAL = "a renewal of file locks";
    private static final Future<?> NO_BACKLOG = CompletableFuture.completedFuture(null);

    private final LockSender sender;
    private final Delegations delegations;
    private final LockTimeouts timeouts;

    private final LongSupplier nanoTime;
    private final Executor workers;
    private final LockLedger ledger;
    private final LockRenewals renewals;
    private final LockRenewer renewer;
    private final LockRecords records;
    private final SlowLockWaits slowWaits;
    private final DeferredReleases deferred;
    private final Semaphore slowRecalls = new Semaphore(SLOW_RECALLS_MAX);
    /** The owners that hold locks and have also given up a request, which the cluster may have granted or queued. */
    private final Set<Owner> uncertain = ConcurrentHashMap.newKeySet();

    /**
     * @param settle waits until the closed locks of a file are released
     * @param commit commits the data that this mount has written to a file
     * @param releases runs deferred releases and the returns of delegations, which can wait for this cluster
     */
    ClusterLocks(
            LocksClient client,
            Consumer<InodeId> settle,
            Consumer<InodeId> commit,
            boolean requestsDelegations,
            long holder,
            LockTimeouts timeouts,
            Executor workers,
            Executor releases,
            ThreadFactory threads,
            LockRecords records) {
        this.records = records;

        this.timeouts = timeouts;
        this.nanoTime = timeouts.nanoTime();
        this.deferred = new DeferredReleases(timeouts, releases);
        this.workers = workers;
        this.ledger = new LockLedger(holder, workers, this::keep, records);
        this.sender = new LockSender(client, ledger, nanoTime, this::pause);
        this.delegations = new Delegations(requestsDelegations, sender, ledger, records, commit, timeouts, releases);
        this.renewals =
                new LockRenewals(ledger, delegations, client, deferred, this::failWaits, settle, nanoTime, workers);
        this.renewer = new LockRenewer(renewals, threads);
        this.slowWaits = new SlowLockWaits(ledger, delegations, nanoTime, workers);
    }

    private void keep() {
        renewer.keep();
    }

    private void pause() {
        renewer.pause();
    }

    Delegations delegations() {
        return delegations;
    }

    LockRenewals renewals() {
        return renewals;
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

    /** Returns a delegation of an earlier daemon, after the data that was written under it is committed. */
    void returnInherited(LockRecords.InheritedDelegation inherited) {
        delegations.recovered();
        deferred.add(inherited.inode(), NO_BACKLOG, () -> delegations.returnInherited(inherited));
        keep();
    }

    /** Continues an unlock of an earlier daemon, after the data that was written under the lock is committed. */
    void restore(LockRecords.InheritedUnlock unlock) {
        deferUnlock(unlock.request(), NO_BACKLOG);
        unlock.record().release();
    }

    /** Releases all locks and waits of an owner that ended under an earlier daemon, including a grant that was never recorded. */
    void releaseInherited(Owner owner) {
        try {
            if (ledger.grants(owner) > 0 || ledger.isLost(owner)) {
                releaseOwner(owner, NO_BACKLOG);
            } else {
                LockCommand release = new LockCommand.ReleaseOwner(owner.inode(), owner.id(), /* waitsToo= */ true);
                sendOrDefer(owner, () -> sendRelease(release));
            }
        } catch (FsException e) {
            LOG.info("a closed owner of {} had lost its locks: {}", owner.inode(), e.getMessage());
        }
    }

    /**
     * Fails with EIO if locks on this file were lost. If their lease has expired here, it first waits for the cluster, which continues
     * the lease if the outage was its own.
     */
    void requireKept(InodeId inode) {
        if (ledger.isInDoubt(inode, nanoTime)) {
            ThreadOperation operation = ThreadOperation.current();
            operation.waitFor(RENEWAL, null);
            try {
                timeouts.deadline()
                        .await(RENEWAL, (time, unit) -> ledger.awaitRenewal(inode, nanoTime, unit.toNanos(time)));
            } catch (FsException e) {
                throw new FsException(Errno.EIO, "the locks of " + inode + " may be lost: " + e.getMessage(), e);
            } finally {
                operation.proceed();
            }
        }
        ledger.requireKept(inode);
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
    LockWait acquire(Intent intent, Owner owner, LockCommand.Acquire request) {
        deferred.sendFor(owner.inode());
        ledger.requireKept(owner);
        ledger.begin(owner);
        LockOutcome reply;
        try {
            reply = decide(intent, request);
            if (reply.result() == LockOutcome.Result.BUSY && reply.retry()) {
                // The conflicting locks belonged to closed files of another mount and are released now.
                reply = decide(intent, request);
            }
        } catch (FsException e) {
            if (e.isUnanswered() || e.errno() == Errno.EIO) {
                undoRequest(owner, request.lock());
            } else {
                ledger.end(owner, /* granted= */ false);
            }
            throw e;
        }
        if (reply.result() == LockOutcome.Result.BUSY) {
            ledger.end(owner, reply.ownerHolds());
            throw new FsException(Errno.EAGAIN, "locked by another owner");
        }
        if (reply.result() == LockOutcome.Result.UNDECIDED) {
            ledger.end(owner, reply.ownerHolds());
            throw new FsException(
                    request.waits() ? Errno.ENOLCK : Errno.EAGAIN, "another mount has not returned its delegation");
        }
        LockWait wait = new LockWait(this::cancel, owner, reply.ticket(), request.lock(), nanoTime.getAsLong());
        boolean local = reply.result() == LockOutcome.Result.GRANTED_HERE;
        boolean done = local || reply.result() == LockOutcome.Result.DONE;
        if (!ledger.enter(wait, done, reply.lease().number())) {
            throw new FsException(Errno.ENOLCK, "the lock lease ended");
        }
        if (done) {
            wait.granted().complete(new LockEvents.Grant(0, reply.contents(), local));
        } else {
            delegations.entered(wait);
        }
        return wait;
    }

    private LockOutcome decide(Intent intent, LockCommand.Acquire request) {
        return afterRecall(
                () -> delegations.execute(intent, request), reply -> reply.result() == LockOutcome.Result.UNDECIDED);
    }

    /** Returns the first lock that conflicts with a request. */
    Optional<Lock> test(Owner owner, Lock lock) {
        deferred.sendReadyFor(owner.inode());
        return afterRecall(
                        () -> delegations.test(owner, lock),
                        reply -> reply.filter(LockConflict::undecided).isPresent())
                .map(LockConflict::lock);
    }

    /**
     * Repeats a request while another mount's delegation is being recalled, for up to two operation timeouts. With the default
     * settings, the lease of a failed mount expires before that.
     */
    private <R> R afterRecall(Supplier<R> request, Predicate<R> isUndecided) {
        long endNanos = nanoTime.getAsLong() + 2 * timeouts.operationTimeout().toNanos();
        Supplier<R> repeated = () -> {
            ThreadOperation.current().progressed();
            return request.get();
        };
        R reply = request.get();
        for (int attempt = 1; attempt < ATTEMPTS_WITHOUT_PAUSE && isUndecided.test(reply); attempt++) {
            reply = repeated.get();
        }
        if (isUndecided.test(reply) && slowRecalls.tryAcquire()) {
            try {
                while (isUndecided.test(reply) && endNanos - nanoTime.getAsLong() > 0) {
                    pause();
                    reply = repeated.get();
                }
            } finally {
                slowRecalls.release();
            }
        }
        return reply;
    }

    /**
     * Lets an unlock proceed before the file's writes are committed, if the file is delegated. They stay fenced until then.
     *
     * @return false if the caller must commit them first
     */
    boolean unlockBefore(InodeId inode, CompletableFuture<Void> committed) {
        return delegations
                .usable(inode)
                .filter(delegation -> ledger.fenceUntil(inode, delegation.lease(), committed))
                .isPresent();
    }

    /** Ends a request that may have been granted without a reply. If it overlaps a lock of its owner, it is released with that. */
    private void undoRequest(Owner owner, Lock lock) {
        Optional<KeptRecord> onlyHold = ledger.endUnanswered(owner);
        if (onlyHold.isEmpty()) {
            uncertain.add(owner);
            if (!ledger.mayHold(owner, lock)) {
                deferUnlock(new LockCommand.Release(owner.inode(), owner.id(), lock), NO_BACKLOG);
            }
            return;
        }
        defer(owner, NO_BACKLOG, () -> {
            if (ledger.grants(owner) < 0) {
                sendRelease(new LockCommand.ReleaseOwner(owner.inode(), owner.id(), /* waitsToo= */ true));
            } else {
                uncertain.add(owner);
            }
            onlyHold.get().release();
        });
    }

    private void deferUnlock(LockCommand.Release request, Future<?> backlog) {
        Owner owner = new Owner(request.inode(), request.owner());
        KeptRecord record = records.deferred(request);
        defer(owner, backlog, () -> {
            releaseRange(owner, () -> sendRelease(request));
            record.release();
        });
    }

    /** Releases a byte range after the file's backlog. EIO if the locks were lost before. After a timeout, it is completed later. */
    void release(Owner owner, LockCommand.Release request, Future<?> backlog) {
        ledger.unlocked(owner, request.lock());
        if (!backlog.isDone()) {
            deferUnlock(request, backlog);
            return;
        }
        ledger.requireNotLost(owner);
        try {
            releaseRange(owner, () -> Optional.of(delegations.execute(Intent.NONE, request)));
        } catch (FsException e) {
            if (e.isUnanswered()) {
                deferUnlock(request, backlog);
            }
            throw e;
        }
    }

    private void releaseRange(Owner owner, Supplier<Optional<LockOutcome>> request) {
        long grants = ledger.grants(owner);
        if (grants < 0 || request.get().map(LockOutcome::ownerHolds).orElse(true)) {
            return;
        }
        if (uncertain.contains(owner) && !ledger.hasPending(owner) && ledger.grants(owner) == grants) {
            releaseAll(owner);
        } else {
            ledger.forget(owner, grants);
        }
    }

    /** Releases a granted lock that its requester abandoned. Retried later on failure. */
    void giveBack(Owner owner, LockCommand request) {
        sendOrDefer(owner, () -> releaseRange(owner, () -> sendRelease(request)));
    }

    /** Releases all locks of an owner after the file's backlog; retried later on failure. EIO if they were lost before. */
    void releaseOwner(Owner owner, Future<?> backlog) {
        if (backlog.isDone()) {
            releaseAll(owner);
            ledger.requireNotLost(owner);
        } else {
            defer(owner, backlog, () -> {
                releaseAll(owner);
                if (ledger.takeLost(owner)) {
                    LOG.warn("a closed owner of {} had lost its locks", owner.inode());
                }
            });
        }
    }

    private void releaseAll(Owner owner) {
        uncertain.remove(owner);
        long grants = ledger.grants(owner);
        if (grants < 0) {
            return;
        }
        LockCommand release = new LockCommand.ReleaseOwner(owner.inode(), owner.id(), !ledger.hasPending(owner));
        KeptRecord hold = ledger.retainHold(owner);
        sendOrDefer(owner, () -> {
            sendRelease(release);
            hold.release();
        });
        ledger.forget(owner, grants);
    }

    /** Cancels a queued request on another thread. The wait ends with the cluster's reply, because the lock may have been granted. */
    private void cancel(LockWait wait) {
        if (!ledger.beginCancel(wait)) {
            return;
        }
        workers.execute(() -> {
            try {
                ledger.cancelled(wait, delegations.execute(Intent.NONE, cancellationOf(wait)));
            } catch (FsException e) {
                giveUp(wait, new FsException(Errno.EINTR, "the cluster has not confirmed the cancellation", e));
            }
        });
    }

    private static LockCommand cancellationOf(LockWait wait) {
        return new LockCommand.CancelWait(wait.owner().inode(), wait.ticket());
    }

    /** Called while the lease has expired here and cannot be renewed. */
    private void failWaits() {
        if (!timeouts.hard()
                && nanoTime.getAsLong() - ledger.renewedNanos()
                        >= timeouts.operationTimeout().toNanos()) {
            ledger.waiting()
                    .forEach(wait -> giveUp(wait, new FsException(Errno.ENOLCK, "the lock lease cannot be renewed")));
        }
    }

    private void giveUp(LockWait wait, FsException failure) {
        if (ledger.remove(wait)) {
            defer(wait.owner(), NO_BACKLOG, () -> sendRelease(cancellationOf(wait)));
            undoRequest(wait.owner(), wait.lock());
            workers.execute(() -> wait.granted().completeExceptionally(failure));
        }
    }

    /**
     * Sends a command that releases or cancels something. Returns empty if the lease has expired, which has released
     * all its locks.
     */
    @CanIgnoreReturnValue
    private Optional<LockOutcome> sendRelease(LockCommand command) {
        try {
            return Optional.of(delegations.execute(Intent.NONE, command));
        } catch (FsException e) {
            if (e.errno() != Errno.ENOLCK) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private void sendOrDefer(Owner owner, Runnable request) {
        try {
            request.run();
        } catch (FsException e) {
            LOG.warn("releasing a lock of {} failed and will be retried: {}", owner.inode(), e.getMessage());
            defer(owner, NO_BACKLOG, request);
        }
    }

    private void defer(Owner owner, Future<?> backlog, Runnable request) {
        deferred.add(owner.inode(), backlog, request);
        keep();
    }

    /** Called when the mount closes. Releases all locks if the cluster can be reached. */
    void close() {
        long ending = ledger.endLease();
        renewer.close();
        if (ending == 0) {
            return;
        }
        try {
            sender.drop(ending);
        } catch (FsException e) {
            LOG.warn("releasing locks failed; they will expire with their lease: {}", e.getMessage());
        }
    }
}
