package io.dbfs.client.lock;

import io.dbfs.client.lock.LockIdentities.Identity;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockEvents;
import io.dbfs.client.takeover.LockRecords;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.fs.FileSystem.LockOwner;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.RequestOrder;
import io.dbfs.common.takeover.Intent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lock owners on this mount, from an owner's first request to its last close. Ensures that no lock outlives its owner or
 * passes to another one. Thread-safe; requests to a cluster block.
 */
final class OwnerLocks {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerLocks.class);

    /** How long a refused lock request waits for closed locks to be released. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(10);

    private final Executor workers;
    private final LockIdentities identities;
    private final LockEndings endings = new LockEndings();

    private volatile RequestOrder order = RequestOrder.NONE;

    /** Numbers new owners from {@code firstNumber} on. */
    OwnerLocks(Executor workers, long firstNumber) {
        this.workers = workers;
        this.identities = new LockIdentities(firstNumber);
    }

    /** See {@link LockIdentities#restore}. */
    void restore(LockRecords.InheritedMapping inherited, Set<HandleId> handles, LockedFile file) {
        identities.restore(inherited, handles, file);
    }

    /** Sets the order in which the kernel sent its requests. */
    void attach(RequestOrder requests) {
        order = requests;
    }

    /** Creates a lock request. If the handle was released in the meantime, {@link #closeHandle} must be called again. */
    PendingLock lock(LockedFile file, LockOwner owner, Lock lock, boolean waits) {
        return new LockAttempt(
                identities.begin(owner, lock.flock(), file), new AttemptCalls(file, lock, waits), workers);
    }

    /** The conflicting lock, if any; {@code ask} queries the cluster for an owner's number. */
    Optional<Lock> test(LockOwner owner, Lock lock, LongFunction<Optional<Lock>> ask) {
        long number = identities
                .find(owner, lock.flock())
                .map(identity -> identity.owner().id())
                .orElse(LockOwners.NO_OWNER);
        long before = endings.changes(owner.inode());
        Optional<Lock> conflict = ask.apply(number);
        return conflict.isPresent() && settle(owner.inode(), before) ? ask.apply(number) : conflict;
    }

    /** The effects of one attempt. */
    private final class AttemptCalls implements LockAttempt.Calls {
        private final LockedFile file;
        private final Lock lock;
        private final boolean waits;
        /** Version stamp taken before the request to the cluster. */
        private volatile long stamp;

        AttemptCalls(LockedFile file, Lock lock, boolean waits) {
            this.file = file;
            this.lock = lock;
            this.waits = waits;
        }

        @Override
        public LockWait acquire(Intent intent, Identity owner) {
            if (file.locks().delegations().usable(owner.owner().inode()).isEmpty()) {
                file.commit();
            }
            LockCommand.Acquire request =
                    new LockCommand.Acquire(owner.owner().inode(), owner.owner().id(), lock, waits);
            long before = endings.changes(owner.owner().inode());
            stamp = file.stamp();
            try {
                return file.locks().acquire(intent, owner.owner(), request);
            } catch (FsException e) {
                if (e.errno() != Errno.EAGAIN || !settle(owner.owner().inode(), before)) {
                    throw e;
                }
            }
            stamp = file.stamp();
            return file.locks().acquire(intent, owner.owner(), request);
        }

        @Override
        public void granted(LockEvents.Grant grant) {
            file.granted(grant, stamp);
        }

        @Override
        public void giveBack(Identity owner) {
            file.locks().giveBack(owner.owner(), releaseOf(owner, lock));
        }

        @Override
        public void end(Identity owner) {
            OwnerLocks.this.end(owner);
        }

        @Override
        public CompletableFuture<Void> abandon(Identity owner) {
            identities.retire(owner);
            return endings.begin(owner.owner().inode());
        }
    }

    /**
     * Waits until all locks are released that were closed before a refused request was sent.
     *
     * @param before {@link LockEndings#changes} before the request
     * @return whether one of them may have been the conflict, so that the request should be repeated
     */
    private boolean settle(InodeId inode, long before) {
        order.awaitEarlier();
        return endings.await(inode, SETTLE_TIMEOUT) || endings.changes(inode) != before;
    }

    /** Waits until all locks are released that were closed before now, because they may block another mount. */
    void settle(InodeId inode) {
        order.awaitSent();
        endings.await(inode, SETTLE_TIMEOUT);
    }

    void unlock(LockOwner owner, Lock lock) {
        identities
                .find(owner, lock.flock())
                .ifPresent(identity -> identity.file()
                        .locks()
                        .release(
                                identity.owner(),
                                releaseOf(identity, lock),
                                identity.file().backlog()));
    }

    private static LockCommand.Release releaseOf(Identity identity, Lock lock) {
        return new LockCommand.Release(
                identity.owner().inode(), identity.owner().id(), lock);
    }

    /**
     * Starts to release all fcntl locks of an owner on a file, because it is closing a descriptor. Does not block.
     *
     * @return releases them; throws EIO if they were lost before
     */
    Runnable closingOwner(LockOwner owner) {
        List<Identity> closed = identities.closing(owner);
        if (closed.isEmpty()) {
            return () -> {};
        }
        CompletableFuture<Void> ending = endings.begin(owner.inode());
        return () -> {
            try {
                releaseClosed(closed);
            } finally {
                ending.complete(null);
            }
        };
    }

    private static void releaseClosed(List<Identity> closed) {
        List<FsException> failures = new ArrayList<>();
        for (Identity identity : closed) {
            try {
                commitAndRelease(identity);
            } catch (FsException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }

    /**
     * The close itself commits nothing if its descriptor is read-only, or if the process was killed and its handle is already
     * released. If the locks were lost, the commit fails; after the owner has been notified, it would succeed.
     */
    private static void commitAndRelease(Identity identity) {
        try {
            identity.file().commitOrDefer();
        } finally {
            releaseOwner(identity);
        }
    }

    /** Starts to release an open file description; {@link #closeHandle} must follow. Does not block. */
    void closing(HandleId handle) {
        for (Identity identity : identities.closing(handle)) {
            identity.ending(endings.begin(identity.owner().inode()));
        }
    }

    /** Releases the locks of a closed open file description. */
    void closeHandle(HandleId handle) {
        closing(handle);
        for (Identity identity : identities.ended(handle)) {
            try {
                releaseOwner(identity);
            } catch (FsException e) {
                LOG.warn(
                        "releasing locks at the last close of {} failed: {}",
                        identity.owner().inode(),
                        e.getMessage());
            } finally {
                end(identity);
            }
        }
    }

    /** Ends a request, and releases its lock if the owner is gone. */
    private void end(Identity identity) {
        if (!identities.end(identity)) {
            return;
        }
        try {
            releaseOwner(identity);
        } catch (FsException e) {
            LOG.warn(
                    "releasing locks of a closed owner of {} failed: {}",
                    identity.owner().inode(),
                    e.getMessage());
        } finally {
            identity.gone();
        }
    }

    private static void releaseOwner(Identity identity) {
        identity.file().locks().releaseOwner(identity.owner(), identity.file().backlog());
    }

    /** Whether there are no owners and no locks being released. */
    boolean isEmpty() {
        return identities.isEmpty() && endings.isEmpty();
    }
}
