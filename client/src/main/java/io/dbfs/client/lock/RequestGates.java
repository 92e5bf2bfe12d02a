package io.dbfs.client.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Keeps the request for a delegation apart from this mount's other lock requests for the same file. The delegated table
 * would miss a command that the cluster applied after the grant. Thread-safe.
 */
final class RequestGates {
    /** This wait is short, because a request in progress may be waiting for another mount that waits for this one. */
    private static final long EXCLUSIVE_WAIT_MILLIS = 50;

    private final LockTimeouts timeouts;

    @GuardedBy("this")
    private final Map<InodeId, Gate> gates = new HashMap<>();

    private static final class Gate {
        private final ReadWriteLock lock = new ReentrantReadWriteLock(/* fair= */ true);
        private int users;
    }

    RequestGates(LockTimeouts timeouts) {
        this.timeouts = timeouts;
    }

    /** Runs a request that may overlap with others. */
    <T> T shared(InodeId inode, Supplier<T> request) {
        Gate gate = enter(inode);
        try {
            timeouts.deadline().await("an earlier lock request for the file", gate.lock.readLock()::tryLock);
            try {
                return request.get();
            } finally {
                gate.lock.readLock().unlock();
            }
        } finally {
            leave(inode, gate);
        }
    }

    /** Runs a request while no other is in progress. Returns empty if the others do not finish soon. */
    <T> Optional<T> tryExclusive(InodeId inode, Supplier<Optional<T>> request) {
        Gate gate = enter(inode);
        try {
            if (!gate.lock.writeLock().tryLock(EXCLUSIVE_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                return Optional.empty();
            }
            try {
                return request.get();
            } finally {
                gate.lock.writeLock().unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while waiting for an earlier lock request", e);
        } finally {
            leave(inode, gate);
        }
    }

    private synchronized Gate enter(InodeId inode) {
        Gate gate = gates.computeIfAbsent(inode, first -> new Gate());
        gate.users++;
        return gate;
    }

    private synchronized void leave(InodeId inode, Gate gate) {
        if (--gate.users == 0) {
            gates.remove(inode);
        }
    }
}
