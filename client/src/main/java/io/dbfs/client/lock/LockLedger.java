package io.dbfs.client.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockFence;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRenewal;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.KeptRecord;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This mount's record of its lease, locks and pending requests at one cluster. It sends no requests.
 * Thread-safe.
 */
final class LockLedger {
    private static final Logger LOG = LoggerFactory.getLogger(LockLedger.class);
    private static final Duration HOLD_MAX = Duration.ofSeconds(2);

    /**
     * A delegation is used only this long after a renewal. That is longer than two renewals take, and it limits how
     * much work a partitioned mount can lose with its lease.
     */
    private static final long CONFIRMED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long holder;
    private final Executor workers;
    private final Runnable startRenewals;

    @GuardedBy("this")
    private final LockLease lease = new LockLease();

    @GuardedBy("this")
    private final LockOwners owners = new LockOwners();

    @GuardedBy("this")
    private final LockWaits waits = new LockWaits();

    @GuardedBy("this")
    private final LockHolds holds;

    /** For each file, the pending commits of data that was written under delegated locks that are now released. */
    @GuardedBy("this")
    private final Map<InodeId, Set<CompletableFuture<Void>>> unlockedWrites = new HashMap<>();

    /** The last lease that has ended at the cluster. */
    @GuardedBy("this")
    private long lostLease = -1;

    /** A renewal to send, and the end of the lease. */
    record Due(LockRenewal request, long validUntilNanos) {}

    /** {@code startRenewals} starts the renewals of the lease unless they are running. It must not block. */
    LockLedger(long holder, Executor workers, Runnable startRenewals, LockRecords records) {
        this.holds = new LockHolds(records);
        this.holder = holder;
        this.workers = workers;
        this.startRenewals = startRenewals;
    }

    /** Adopts the locks of an earlier daemon. Those that were granted under an older lease than others are lost. */
    synchronized void restore(List<LockRecords.InheritedHold> inherited, long nowNanos) {
        LockRecords.InheritedHold newest =
                Collections.max(inherited, Comparator.comparingLong(LockRecords.InheritedHold::lease));
        Predicate<LockRecords.InheritedHold> isLost = hold -> hold.lease() != 0 && hold.lease() < newest.lease();
        inherited.stream().filter(isLost).forEach(this::restore);
        owners.loseAll();
        inherited.stream().filter(isLost.negate()).forEach(this::restore);
        lease.resume(newest.lease(), newest.leaseLength(), nowNanos);
    }

    private synchronized void restore(LockRecords.InheritedHold hold) {
        Owner owner = new Owner(hold.inode(), hold.number());
        owners.begin(owner);
        owners.end(owner, /* granted= */ true);
        owners.ranges(owner).ifPresent(ranges -> ranges.add(HeldRanges.WHOLE_FILE));
        holds.restore(owner, hold);
    }

    /** Keeps the record that an owner holds locks until the result is released, even if the owner is forgotten before. */
    synchronized KeptRecord retainHold(Owner owner) {
        return holds.retain(owner);
    }

    /** The number that identifies this mount at the cluster. */
    long holder() {
        return holder;
    }

    /** EIO if an owner lost its locks on this file and has not been notified yet. */
    synchronized void requireKept(InodeId inode) {
        if (owners.isLost(inode)) {
            throw new FsException(Errno.EIO, "the locks of " + inode + " were lost");
        }
    }

    /** Returns whether the file is locked under a lease that has expired here. Only the cluster knows whether it still exists. */
    synchronized boolean isInDoubt(InodeId inode, LongSupplier nanoTime) {
        return isLocked(inode) && nanoTime.getAsLong() - lease.validUntilNanos() >= 0;
    }

    @GuardedBy("this")
    private boolean isLocked(InodeId inode) {
        return owners.hold(inode) && !lease.is(0);
    }

    /** Waits for a change of the lease. Returns whether the file's locks are now known to be either kept or lost. */
    synchronized boolean awaitRenewal(InodeId inode, LongSupplier nanoTime, long timeoutNanos)
            throws InterruptedException {
        if (isInDoubt(inode, nanoTime)) {
            TimeUnit.NANOSECONDS.timedWait(this, timeoutNanos);
        }
        return !isInDoubt(inode, nanoTime);
    }

    synchronized boolean hasLost(long leaseNumber) {
        return leaseNumber == lostLease;
    }

    synchronized void requireKept(Owner owner) {
        if (owners.isLost(owner)) {
            throw new FsException(Errno.ENOLCK, "the locks of " + owner + " were lost");
        }
    }

    /** Whether the owner lost its locks and has not been notified yet. */
    synchronized boolean isLost(Owner owner) {
        return owners.isLost(owner);
    }

    /**
     * The lease that the cluster must check before it commits data of this file; empty if this mount holds no lock on it.
     *
     * @throws FsException EIO if the data was written under a lock that was lost
     */
    synchronized Optional<LockFence> fence(InodeId inode) {
        requireKept(inode);
        return isLocked(inode) ? Optional.of(new LockFence(holder, lease.number())) : Optional.empty();
    }

    /**
     * Treats a file as locked until a commit is done, so that its data shares the fate of the lease, also after a takeover.
     * Returns false if that lease has ended.
     */
    @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
    synchronized boolean fenceUntil(InodeId inode, long underLease, CompletableFuture<Void> committed) {
        if (!lease.is(underLease)) {
            return false;
        }
        if (!committed.isDone()
                && unlockedWrites
                        .computeIfAbsent(inode, first -> new HashSet<>())
                        .add(committed)) {
            Owner placeholder = new Owner(inode, LockOwners.NO_OWNER);
            begin(placeholder);
            end(placeholder, /* granted= */ true);
            CompletableFuture<Void> _ = committed.thenRun(() -> unfence(placeholder));
        }
        return true;
    }

    /** A loss needs no further report, because the writer has recorded it for fsync and close. */
    private synchronized void unfence(Owner placeholder) {
        Set<CompletableFuture<Void>> pending = unlockedWrites.get(placeholder.inode());
        if (pending != null && pending.removeIf(CompletableFuture::isDone) && pending.isEmpty()) {
            unlockedWrites.remove(placeholder.inode());
            owners.takeLost(placeholder);
            forget(placeholder, owners.grants(placeholder));
        }
    }

    /** Returns whether this lease is valid and was renewed recently enough for decisions under a delegation. */
    synchronized boolean isConfirmed(long which, long nowNanos) {
        return lease.is(which) && lease.validUntilNanos() - nowNanos > 0 && nowNanos - renewedNanos() < CONFIRMED_NANOS;
    }

    /** See {@link LockOwners#holdsAny}. */
    synchronized boolean holdsLocks(long ownerNumber) {
        return owners.holdsAny(ownerNumber);
    }

    synchronized List<LockWait> waiting() {
        return waits.list();
    }

    /** Records a granted lock or a wait. Returns false if the lease of the reply has ended. */
    synchronized boolean enter(LockWait wait, boolean done, long underLease) {
        boolean live = lease.is(underLease);
        if (!live || done) {
            owners.end(wait.owner(), live);
            owners.ranges(wait.owner()).ifPresent(ranges -> ranges.add(wait.lock()));
            holds.update(wait.owner(), owners, lease);
        } else {
            waits.add(wait);
        }
        keep();
        return live;
    }

    synchronized void begin(Owner owner) {
        owners.begin(owner);
    }

    synchronized void end(Owner owner, boolean granted) {
        owners.end(owner, granted);
        holds.update(owner, owners, lease);
        keep();
    }

    /**
     * Ends a request whose outcome is unknown. If the owner has no other lock or request, it is forgotten, and the result is the record
     * that lets a successor release it.
     */
    synchronized Optional<KeptRecord> endUnanswered(Owner owner) {
        end(owner, /* granted= */ true);
        if (owners.grants(owner) != 1 || owners.hasPending(owner)) {
            return Optional.empty();
        }
        KeptRecord hold = holds.retain(owner);
        forget(owner, 1);
        return Optional.of(hold);
    }

    /** Records that the program has unlocked a range. */
    synchronized void unlocked(Owner owner, Lock range) {
        owners.ranges(owner).ifPresent(ranges -> ranges.remove(range));
    }

    /** Returns whether the program may rely on a lock in this range. */
    synchronized boolean mayHold(Owner owner, Lock range) {
        return owners.hasPending(owner)
                || owners.ranges(owner).filter(ranges -> ranges.overlaps(range)).isPresent();
    }

    synchronized long grants(Owner owner) {
        return owners.grants(owner);
    }

    synchronized void forget(Owner owner, long grants) {
        owners.forget(owner, grants);
        holds.update(owner, owners, lease);
    }

    /** Whether a request of the owner is still pending. */
    synchronized boolean hasPending(Owner owner) {
        return owners.hasPending(owner);
    }

    synchronized void requireNotLost(Owner owner) {
        if (takeLost(owner)) {
            throw new FsException(Errno.EIO, "the locks of " + owner + " were lost");
        }
    }

    /** See {@link LockOwners#takeLost}. */
    synchronized boolean takeLost(Owner owner) {
        boolean lost = owners.takeLost(owner);
        if (lost) {
            holds.update(owner, owners, lease);
        }
        return lost;
    }

    /** Returns whether the wait was pending. The caller must then end its request and complete it. */
    synchronized boolean remove(LockWait wait) {
        return waits.remove(wait);
    }

    /** Returns the time at which the last successful renewal was sent. */
    synchronized long renewedNanos() {
        return lease.validUntilNanos() - lease.length().toNanos();
    }

    synchronized long leaseNumber() {
        return lease.number();
    }

    synchronized void update(long sentNanos, LockOutcome reply) {
        if (lease.isFollowedBy(reply)) {
            lose("replaced by a newer one");
        }
        lease.update(sentNanos, reply);
    }

    /** Called when the cluster has ended this lease. Returns whether nothing was lost. */
    synchronized boolean ended(long which) {
        boolean harmless = !lease.is(which) || (waits.isEmpty() && !owners.hold());
        if (lease.is(which)) {
            lose("ended by the cluster");
        }
        return harmless;
    }

    @GuardedBy("this")
    private void lose(String why) {
        lostLease = lease.number();
        lease.end();
        notifyAll();
        owners.loseAll();
        List<LockWait> waited = waits.removeAll();
        if (owners.lostCount() > 0 || !waited.isEmpty()) {
            LOG.error("lock lease lost ({}): {} owners lost their locks", why, owners.lostCount());
        }
        workers.execute(() ->
                waited.forEach(wait -> fail(wait, new FsException(Errno.ENOLCK, "the lock lease ended"))));
    }

    @GuardedBy("this")
    private void keep() {
        if (!lease.is(0)) {
            startRenewals.run();
        }
    }

    /** Whether there are no locks or waits. */
    synchronized boolean isIdle() {
        return owners.isEmpty() && waits.isEmpty();
    }

    /** Drops the lease if there are no locks. Returns whether there is no lease afterwards. */
    synchronized boolean endIfIdle() {
        if (isIdle()) {
            // Without renewals, the lease expires at the cluster. The next lock continues it or starts a new one.
            lease.end();
        }
        return lease.is(0);
    }

    /** The request that renews the lease and is sent now, or null if there is none. */
    synchronized @Nullable Due renewal(long nowNanos) {
        if (lease.is(0)) {
            return null;
        }
        Duration holdFor = hold(Duration.ofNanos(lease.validUntilNanos() - nowNanos));
        return new Due(new LockRenewal(holder, lease.number(), waits.tickets(), holdFor), lease.validUntilNanos());
    }

    /** The cluster renewed the lease in reply to a request sent at this time. */
    synchronized void renewed(long which, long sentNanos) {
        lease.renewed(which, sentNanos);
        notifyAll();
    }

    /** Completes waits on other threads, because their handlers block and must not delay the next renewal. */
    void grant(List<LockEvents.Grant> grants) {
        for (LockEvents.Grant grant : grants) {
            LockWait wait = granted(grant);
            if (wait != null) {
                workers.execute(() -> wait.granted().complete(grant));
            }
        }
    }

    /** From here on the owner holds the lock, and loses it with the lease. */
    private synchronized @Nullable LockWait granted(LockEvents.Grant grant) {
        LockWait wait = waits.removeGranted(grant);
        if (wait != null) {
            owners.end(wait.owner(), /* granted= */ true);
            owners.ranges(wait.owner()).ifPresent(ranges -> ranges.add(wait.lock()));
            holds.update(wait.owner(), owners, lease);
        }
        return wait;
    }

    /** See {@link LockWaits#beginCancel}. */
    synchronized boolean beginCancel(LockWait wait) {
        return waits.beginCancel(wait);
    }

    private synchronized Optional<LockEvents.Grant> cancelledTooLate(LockWait wait) {
        return waits.cancelledTooLate(wait);
    }

    /** If the lock was granted before the cancellation, the report of that grant ends the wait. */
    void cancelled(LockWait wait, LockOutcome reply) {
        if (reply.result() == LockOutcome.Result.GRANTED_BEFORE) {
            grant(cancelledTooLate(wait).stream().toList());
            return;
        }
        if (remove(wait)) {
            fail(wait, new FsException(Errno.EINTR));
        }
    }

    private void fail(LockWait wait, FsException failure) {
        end(wait.owner(), /* granted= */ false);
        wait.granted().completeExceptionally(failure);
    }

    /**
     * Returns how long the cluster may hold a renewal while it has no events. Both this reply and the next one must
     * arrive before the lease expires.
     *
     * @param left the remaining lease time
     */
    static Duration hold(Duration left) {
        Duration half = left.isNegative() ? Duration.ZERO : left.dividedBy(2);
        return half.compareTo(HOLD_MAX) < 0 ? half : HOLD_MAX;
    }

    /** Drops the lease and returns its number, or 0 if there was none. */
    synchronized long endLease() {
        long ending = lease.number();
        lease.end();
        return ending;
    }
}
