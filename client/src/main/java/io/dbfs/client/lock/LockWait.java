package io.dbfs.client.lock;

import io.dbfs.client.model.LockEvents;
import io.dbfs.common.LockHolder;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A pending or granted lock request. */
final class LockWait {
    private final Consumer<LockWait> canceller;
    private final LockOwners.Owner owner;
    private final long ticket;
    private final Lock lock;
    private final long sinceNanos;
    private final CompletableFuture<LockEvents.Grant> granted = new CompletableFuture<>();

    /** The current holder of the lock, once it has been looked up. */
    private volatile Optional<LockHolder> holder = Optional.empty();

    LockWait(Consumer<LockWait> canceller, LockOwners.Owner owner, long ticket, Lock lock, long sinceNanos) {
        this.lock = lock;
        this.sinceNanos = sinceNanos;
        this.canceller = canceller;
        this.owner = owner;
        this.ticket = ticket;
    }

    LockOwners.Owner owner() {
        return owner;
    }

    /** The request's ticket in the file's queue; 0 if it was granted at once. */
    long ticket() {
        return ticket;
    }

    CompletableFuture<LockEvents.Grant> granted() {
        return granted;
    }

    Lock lock() {
        return lock;
    }

    void heldBy(Optional<LockHolder> now) {
        holder = now;
    }

    SlowWait describe(long nowNanos) {
        return new SlowWait(
                lock.flock() ? "flock" : "fcntl lock",
                owner.inode().value(),
                Duration.ofNanos(nowNanos - sinceNanos),
                "lock",
                holder);
    }

    /** Cancels the request, asynchronously. */
    void cancel() {
        if (!granted.isDone()) {
            canceller.accept(this);
        }
    }
}
