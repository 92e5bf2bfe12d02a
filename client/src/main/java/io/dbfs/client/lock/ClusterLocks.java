package io.dbfs.client.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.model.lock.LockCommand;
import io.dbfs.client.model.lock.LockFence;
import io.dbfs.client.model.lock.LockNews;
import io.dbfs.client.model.lock.LockOutcome;
import io.dbfs.client.model.lock.LockRenewal;
import io.dbfs.client.model.lock.LockRequest;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.rpc.process.SlowWait;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This mount's locks and pending lock requests at one cluster, under one lease. While there are any, a background thread renews
 * the lease, which also returns grants. Thread-safe; requests to the cluster block.
 */
final class ClusterLocks {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLocks.class);
    /** Attempts to start a lease while the cluster is still ending the previous one. */
    private static final int BEGIN_ATTEMPTS = 12;
    /** Of the requests that wait, at a time. */
    private static final int HOLDERS_ASKED_MAX = 10;

    private final LocksClient client;
    private final Consumer<InodeId> settle;
    private final long holder;
    private final LongSupplier nanoTime;
    private final Executor workers;
    private final LockKeeper keeper;

    @GuardedBy("this")
    private final LockLease lease = new LockLease();

    @GuardedBy("this")
    private final LockOwners owners = new LockOwners();

    @GuardedBy("this")
    private final LockWaits waits = new LockWaits();

    /** Requests that failed and must be sent again. */
    @GuardedBy("this")
    private final Deque<Deferred> deferred = new ArrayDeque<>();

    /** A command and the handler of its outcome. */
    private record Deferred(LockCommand command, Consumer<LockOutcome> then) {}

    /** {@code settle} waits until closed locks of a file are released. */
    ClusterLocks(
            LocksClient client,
            Consumer<InodeId> settle,
            long holder,
            LongSupplier nanoTime,
            Executor workers,
            ThreadFactory threads) {
        this.client = client;
        this.settle = settle;
        this.holder = holder;
        this.nanoTime = nanoTime;
        this.workers = workers;
        this.keeper = new LockKeeper(new LockRenewals(this, client, nanoTime, workers), threads);
    }

    /** EIO if an owner lost its locks on this file and has not been notified yet. */
    synchronized void requireKept(InodeId inode) {
        if (owners.isLost(inode)) {
            throw new FsException(Errno.EIO, "the locks of " + inode + " were lost");
        }
    }

    private synchronized void requireKept(Owner owner) {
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
        return owners.hold(inode) ? Optional.of(new LockFence(holder, lease.number())) : Optional.empty();
    }

    /**
     * Requests a lock. EAGAIN if it is taken and the request does not wait.
     *
     * @return a wait, which is already complete if the lock was free
     */
    LockWait acquire(Owner owner, LockCommand.Acquire request) {
        requireKept(owner);
        begin(owner);
        LockOutcome reply;
        try {
            reply = send(request);
            if (reply.result() == LockOutcome.Result.BUSY && reply.retry()) {
                // The conflicting locks belonged to closed files of another mount and are released now.
                reply = send(request);
            }
        } catch (FsException e) {
            // Without a reply, the lock may have been granted.
            end(owner, e.errno() == Errno.ETIMEDOUT || e.errno() == Errno.EIO || e.errno() == Errno.EINTR);
            throw e;
        }
        if (reply.result() == LockOutcome.Result.BUSY) {
            end(owner, reply.ownerHolds());
            throw new FsException(Errno.EAGAIN, "locked by another owner");
        }
        LockWait wait = new LockWait(this, owner, reply.ticket(), request.lock(), nanoTime.getAsLong());
        boolean done = reply.result() == LockOutcome.Result.DONE;
        if (!enter(wait, done, reply.lease().number())) {
            throw new FsException(Errno.ENOLCK, "the lock lease ended");
        }
        if (done) {
            wait.granted().complete(reply.contents());
        }
        return wait;
    }

    /** Requests that have waited for this long. Asks in the background who has their locks, for the next time. */
    List<SlowWait> slow(Duration limit) {
        long now = nanoTime.getAsLong();
        List<SlowWait> slow = new ArrayList<>();
        for (LockWait wait : waiting()) {
            SlowWait described = wait.describe(now);
            if (described.waiting().compareTo(limit) >= 0) {
                slow.add(described);
                if (slow.size() <= HOLDERS_ASKED_MAX) {
                    workers.execute(() -> findHolder(wait));
                }
            }
        }
        return slow;
    }

    private synchronized List<LockWait> waiting() {
        return waits.list();
    }

    private void findHolder(LockWait wait) {
        try {
            wait.heldBy(
                    client.holderOf(holder, wait.owner().inode(), wait.owner().id(), wait.lock()));
        } catch (FsException e) {
            LOG.debug("who has the lock that {} waits for is not known: {}", wait.owner(), e.getMessage());
        }
    }

    /** Records a granted lock or a wait. Returns false if the lease of the reply has ended. */
    private synchronized boolean enter(LockWait wait, boolean done, long underLease) {
        boolean live = lease.is(underLease);
        if (!live || done) {
            owners.end(wait.owner(), live);
        } else {
            waits.add(wait);
        }
        keep();
        return live;
    }

    private synchronized void begin(Owner owner) {
        owners.begin(owner);
    }

    private synchronized void end(Owner owner, boolean granted) {
        owners.end(owner, granted);
        keep();
    }

    private synchronized long grants(Owner owner) {
        return owners.grants(owner);
    }

    private synchronized void forget(Owner owner, long grants) {
        owners.forget(owner, grants);
    }

    /** Releases a byte range. EIO if the locks were lost before. */
    void release(Owner owner, LockCommand request) {
        requireNotLost(owner);
        long grants = grants(owner);
        if (grants < 0) {
            return;
        }
        if (!send(request).ownerHolds()) {
            forget(owner, grants);
        }
    }

    /** Releases a granted lock that its requester abandoned. Retried later on failure. */
    void giveBack(Owner owner, LockCommand request) {
        long grants = grants(owner);
        if (grants < 0) {
            return;
        }
        try {
            if (!send(request).ownerHolds()) {
                forget(owner, grants);
            }
        } catch (FsException e) {
            defer(new Deferred(request, reply -> {}), e);
        }
    }

    /** Releases all locks of an owner; retried later on failure. EIO if they were lost before. */
    void releaseOwner(Owner owner) {
        requireNotLost(owner);
        long grants = grants(owner);
        if (grants < 0) {
            return;
        }
        LockCommand release = new LockCommand.ReleaseOwner(owner.inode(), owner.id(), !hasPending(owner));
        try {
            send(release);
        } catch (FsException e) {
            defer(new Deferred(release, reply -> {}), e);
        }
        forget(owner, grants);
    }

    /** Whether a request of the owner is still pending. */
    private synchronized boolean hasPending(Owner owner) {
        return owners.hasPending(owner);
    }

    private synchronized void requireNotLost(Owner owner) {
        if (owners.takeLost(owner)) {
            throw new FsException(Errno.EIO, "the locks of " + owner + " were lost");
        }
    }

    /**
     * Cancels a queued request on another thread. The wait ends only with the cluster's reply, because the lock may have been
     * granted meanwhile and must then be released.
     */
    void cancel(LockWait wait) {
        LockCommand request = new LockCommand.CancelWait(wait.owner().inode(), wait.ticket());
        Deferred cancel = new Deferred(request, reply -> cancelled(wait, reply));
        workers.execute(() -> {
            try {
                cancel.then().accept(send(request));
            } catch (FsException e) {
                defer(cancel, e);
            }
        });
    }

    /** If the lock was granted before the cancellation, the next renewal returns the grant and ends the wait. */
    private void cancelled(LockWait wait, LockOutcome reply) {
        if (reply.result() == LockOutcome.Result.GRANTED_BEFORE) {
            return;
        }
        boolean waited;
        synchronized (this) {
            waited = waits.remove(wait);
        }
        if (waited) {
            fail(wait, new FsException(Errno.EINTR));
        }
    }

    private void fail(LockWait wait, FsException failure) {
        end(wait.owner(), false);
        wait.granted().completeExceptionally(failure);
    }

    private synchronized void defer(Deferred request, FsException failure) {
        if (!lease.is(0)) {
            LOG.warn("{} failed and will be retried: {}", request.command(), failure.getMessage());
            deferred.add(request);
            keep();
        }
    }

    private LockOutcome send(LockCommand command) {
        for (int attempt = 1; ; attempt++) {
            long sent = nanoTime.getAsLong();
            long used = leaseNumber();
            try {
                LockOutcome reply = client.execute(new LockRequest(holder, used, command));
                update(sent, reply);
                return reply;
            } catch (FsException e) {
                if (e.errno() != Errno.ESTALE) {
                    throw e;
                }
                boolean again = used == 0 ? attempt < BEGIN_ATTEMPTS : ended(used);
                if (!again) {
                    throw new FsException(Errno.ENOLCK, "lock lease " + used + " ended", e);
                }
                keeper.pause();
            }
        }
    }

    private synchronized long leaseNumber() {
        return lease.number();
    }

    private synchronized void update(long sentNanos, LockOutcome reply) {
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
        lease.end();
        deferred.clear();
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
            keeper.keep();
        }
    }

    /** Sends the requests that failed before. */
    void sendDeferred() {
        List<Deferred> requests;
        synchronized (this) {
            requests = List.copyOf(deferred);
            deferred.clear();
        }
        for (Deferred request : requests) {
            try {
                request.then().accept(send(request.command()));
            } catch (FsException e) {
                defer(request, e);
            }
        }
    }

    /** Whether there are no locks, waits or unsent requests. */
    synchronized boolean isIdle() {
        return owners.isEmpty() && waits.isEmpty() && deferred.isEmpty();
    }

    /** Drops the lease if there are no locks. Returns whether there is no lease afterwards. */
    synchronized boolean endIfIdle() {
        if (isIdle()) {
            // Without renewals the cluster ends it. The next lock continues it or starts a new one.
            lease.end();
        }
        return lease.is(0);
    }

    /** The request that renews the lease and is sent now, or null if there is none. */
    synchronized LockRenewals.@Nullable Due renewal(long nowNanos) {
        if (lease.is(0)) {
            return null;
        }
        Duration holdFor = LockRenewals.hold(Duration.ofNanos(lease.validUntilNanos() - nowNanos));
        return new LockRenewals.Due(
                new LockRenewal(holder, lease.number(), waits.tickets(), holdFor), lease.validUntilNanos());
    }

    /** Answers a cluster that asks, because of another mount's request, whether locks of this mount belong to closed files. */
    void settle(LockNews.Inquiry inquiry) {
        settle.accept(inquiry.inode());
        try {
            client.settled(holder, inquiry.id());
        } catch (FsException e) {
            LOG.debug("reply to inquiry {} failed: {}", inquiry.id(), e.getMessage());
        }
    }

    /** The lease expired here before it was renewed. */
    synchronized void expired(long which) {
        if (lease.is(which)) {
            lose("renewal timed out");
        }
    }

    /** The cluster renewed the lease in reply to a request sent at this time. */
    synchronized void renewed(long which, long sentNanos) {
        lease.renewed(which, sentNanos);
    }

    /** Completes waits on other threads, because their handlers block and must not delay the next renewal. */
    void grant(List<LockNews.Grant> grants) {
        for (LockNews.Grant grant : grants) {
            LockWait wait = granted(grant);
            if (wait != null) {
                workers.execute(() -> wait.granted().complete(grant.contents()));
            }
        }
    }

    /** From here on the owner holds the lock, and loses it with the lease. */
    private synchronized @Nullable LockWait granted(LockNews.Grant grant) {
        LockWait wait = waits.removeGranted(grant);
        if (wait != null) {
            owners.end(wait.owner(), true);
        }
        return wait;
    }

    /** Called when the mount closes. Releases all locks if the cluster can be reached. */
    void close() {
        long ending;
        synchronized (this) {
            ending = lease.number();
            lease.end();
        }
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
