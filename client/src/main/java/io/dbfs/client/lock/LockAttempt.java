package io.dbfs.client.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.lock.LockIdentities.Identity;
import io.dbfs.client.model.LockEvents;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem.PendingLock;
import io.dbfs.common.takeover.Intent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * One lock request, from its arrival to its outcome. A lock that is granted after the request was abandoned is released again.
 * Thread-safe.
 */
final class LockAttempt implements PendingLock {
    private final Identity identity;
    private final Calls calls;
    private final Executor workers;
    private final CompletableFuture<Void> held = new CompletableFuture<>();

    @GuardedBy("this")
    private @Nullable LockWait wait;

    @GuardedBy("this")
    private State state = State.NEW;

    @GuardedBy("this")
    private boolean interrupted;

    /** Completes when the abandoned lock is released; null while the request is not abandoned. */
    @GuardedBy("this")
    private @Nullable CompletableFuture<Void> abandoned;

    private enum State {
        NEW,
        ASKED,
        GRANTED,
        REFUSED
    }

    /** The attempt's effects on the mount. All block, except {@link #abandon}. */
    interface Calls {
        /** Requests the lock from the cluster. EAGAIN if it is taken and the attempt does not wait. */
        LockWait acquire(Intent intent, Identity owner);

        /** The lock was granted: drops outdated caches. */
        void granted(LockEvents.Grant grant);

        /** Releases a lock that was granted after the attempt was abandoned. */
        void giveBack(Identity owner);

        /** The attempt has ended. */
        void end(Identity owner);

        /** The request was abandoned. The future is completed when the cluster has released the lock. */
        CompletableFuture<Void> abandon(Identity owner);
    }

    LockAttempt(Identity identity, Calls calls, Executor workers) {
        this.identity = identity;
        this.calls = calls;
        this.workers = workers;
    }

    @Override
    public CompletableFuture<Void> ask(Caller caller) {
        if (!begin()) {
            FsException dying = new FsException(Errno.EINTR, "the program is being killed");
            decide(null, dying);
            throw dying;
        }
        LockWait asked;
        try {
            asked = calls.acquire(caller.intent(), identity);
        } catch (RuntimeException e) {
            decide(null, e);
            throw e;
        }
        var _ = asked.granted().whenComplete(this::decide);
        if (isToCancel(asked)) {
            asked.cancel();
        }
        return held;
    }

    private synchronized boolean begin() {
        if (state != State.NEW) {
            throw new IllegalStateException("requested twice");
        }
        state = State.ASKED;
        return abandoned == null;
    }

    private synchronized boolean isToCancel(LockWait asked) {
        wait = asked;
        return interrupted;
    }

    private void decide(LockEvents.@Nullable Grant grant, @Nullable Throwable failure) {
        CompletableFuture<Void> returned;
        synchronized (this) {
            state = failure == null ? State.GRANTED : State.REFUSED;
            returned = abandoned;
        }
        Throwable outcome = failure;
        try {
            if (returned != null) {
                giveBack(returned);
            } else if (grant != null) {
                calls.granted(grant);
            }
        } catch (RuntimeException e) {
            outcome = e;
        } finally {
            calls.end(identity);
        }
        if (outcome != null) {
            held.completeExceptionally(outcome);
        } else {
            held.complete(null);
        }
    }

    private void giveBack(CompletableFuture<Void> returned) {
        try {
            // The lock is also released after a failure, because it may have been granted without a reply.
            calls.giveBack(identity);
        } finally {
            returned.complete(null);
        }
    }

    @Override
    public void interrupt() {
        LockWait asked;
        synchronized (this) {
            interrupted = true;
            asked = wait;
        }
        if (asked != null) {
            asked.cancel();
        }
    }

    @Override
    public void abandon() {
        boolean granted;
        CompletableFuture<Void> returned;
        synchronized (this) {
            if (abandoned != null || state == State.REFUSED) {
                return;
            }
            returned = calls.abandon(identity);
            abandoned = returned;
            granted = state == State.GRANTED;
        }
        if (granted) {
            workers.execute(() -> giveBack(returned));
        } else {
            interrupt();
        }
    }
}
