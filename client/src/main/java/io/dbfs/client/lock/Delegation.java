package io.dbfs.client.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockOutcome.Result;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.machine.lock.FileLock;
import io.dbfs.machine.lock.LockTable;
import io.dbfs.machine.lock.MountLocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;

/**
 * The lock table of one file while it is delegated to this mount. Each change is in the keeper's records before it takes
 * effect. Sends no requests; thread-safe.
 */
final class Delegation {
    private final InodeId inode;
    private final long id;
    private final LockOutcome.Lease lease;
    private final ContentsAttributes contents;
    private final LockRecords records;

    /** Held by the thread that is returning the delegation. */
    final ReentrantLock returning = new ReentrantLock();

    @GuardedBy("this")
    private MountLocks locks;

    @GuardedBy("this")
    private KeptRecord record;

    @GuardedBy("this")
    private long usedNanos;

    /** Set before the return starts. The locks never change afterwards, because the cluster may already have them. */
    @GuardedBy("this")
    private boolean frozen;

    /** The outcome of a command, and the waiting requests that it has unblocked. */
    record Decision(LockOutcome outcome, List<LockEvents.Grant> grants) {}

    Delegation(InodeId inode, LockOutcome grant, LockRecords records, long nowNanos) {
        this.inode = inode;
        this.id = grant.delegation();
        this.lease = grant.lease();
        this.contents = grant.contents();
        this.records = records;
        this.locks = grant.delegatedLocks().orElseThrow();
        this.record = records.delegated(inode, id, lease.number(), locks);
        this.usedNanos = nowNanos;
    }

    /** Continues the delegation of an earlier daemon, which can only be returned. */
    Delegation(LockRecords.InheritedDelegation inherited, LockRecords records) {
        this.inode = inherited.inode();
        this.id = inherited.id();
        this.lease = new LockOutcome.Lease(inherited.lease(), 0);
        this.contents = ContentsAttributes.none(inode);
        this.records = records;
        this.locks = inherited.locks();
        this.record = inherited.record().retain();
        this.frozen = true;
    }

    InodeId inode() {
        return inode;
    }

    long id() {
        return id;
    }

    long lease() {
        return lease.number();
    }

    /**
     * Applies a command, or returns empty if the cluster must decide it.
     *
     * @param holdsLocks tests whether an owner may hold a lock on any file
     */
    synchronized Optional<Decision> apply(LockCommand command, LongPredicate holdsLocks, long nowNanos) {
        if (frozen || locks.held().size() >= LockTable.DELEGATED_LOCKS_MAX) {
            return Optional.empty();
        }
        usedNanos = nowNanos;
        // The table is a copy, so a command that fails changes nothing.
        LockTable table = locks.toTable();
        if (command instanceof LockCommand.Acquire acquire) {
            return acquire(table, acquire, holdsLocks);
        }
        if (command instanceof LockCommand.Release release) {
            Lock range = release.lock();
            table.releaseWithinLimit(owner(release.owner()), range.flock(), range.start(), range.end());
            return finish(table, Result.DONE, release.owner(), 0);
        }
        if (command instanceof LockCommand.ReleaseOwner release) {
            table.releaseOwner(owner(release.owner()));
            if (release.waitsToo()) {
                table.cancelAll(owner(release.owner()));
            }
            return finish(table, Result.DONE, release.owner(), 0);
        }
        boolean cancelled = table.cancel(((LockCommand.CancelWait) command).ticket());
        return finish(table, cancelled ? Result.DONE : Result.GRANTED_BEFORE, LockOwners.NO_OWNER, 0);
    }

    @GuardedBy("this")
    private Optional<Decision> acquire(LockTable table, LockCommand.Acquire request, LongPredicate holdsLocks) {
        FileLock wanted = lock(request.owner(), request.lock());
        if (table.tryGrant(wanted)) {
            return finish(table, Result.GRANTED_HERE, request.owner(), 0);
        }
        if (!request.waits()) {
            return finish(table, Result.BUSY, request.owner(), 0);
        }
        if (!wanted.flock() && holdsLocks.test(request.owner())) {
            // This wait could be part of a deadlock, which only the cluster can detect.
            return Optional.empty();
        }
        // The ticket stays valid after the return. Those of the cluster are positive.
        long ticket = ThreadLocalRandom.current().nextLong() | Long.MIN_VALUE;
        table.enqueue(ticket, wanted);
        return finish(table, Result.WAITING, request.owner(), ticket);
    }

    @GuardedBy("this")
    private Optional<Decision> finish(LockTable table, Result result, long owner, long ticket) {
        List<LockEvents.Grant> grants = new ArrayList<>();
        table.grantAllWaiting().forEach(wait -> grants.add(grantOf(wait.ticket())));
        MountLocks changed = MountLocks.of(table);
        KeptRecord replaced = record;
        record = records.delegated(inode, id, lease.number(), changed);
        locks = changed;
        replaced.release();
        LockOutcome outcome = new LockOutcome(
                result,
                ticket,
                lease,
                table.holds(owner(owner)),
                contents,
                /* more= */ false,
                /* retry= */ false,
                id,
                Optional.empty());
        return Optional.of(new Decision(outcome, grants));
    }

    LockEvents.Grant grantOf(long ticket) {
        return new LockEvents.Grant(ticket, contents, /* local= */ true);
    }

    /** Returns the first conflicting lock. The result is valid if the delegation is not frozen afterwards. */
    synchronized Optional<Lock> conflict(long owner, Lock wanted) {
        return locks.toTable()
                .conflict(lock(owner, wanted))
                .map(held -> new Lock(held.flock(), held.exclusive(), held.start(), held.end(), held.pid()));
    }

    synchronized boolean isWaiting(long ticket) {
        return locks.waiting().stream().anyMatch(wait -> wait.ticket() == ticket);
    }

    synchronized boolean isFrozen() {
        return frozen;
    }

    synchronized boolean wasUsedAfter(long nanos) {
        return usedNanos - nanos > 0;
    }

    /** Stops deciding commands, and returns the final locks. */
    synchronized MountLocks freeze() {
        frozen = true;
        return locks;
    }

    synchronized KeptRecord record() {
        return record;
    }

    private static FileLock.Owner owner(long number) {
        return new FileLock.Owner(MountLocks.THIS_MOUNT, number);
    }

    private static FileLock lock(long owner, Lock lock) {
        return new FileLock(owner(owner), lock.flock(), lock.exclusive(), lock.start(), lock.end(), lock.pid());
    }
}
