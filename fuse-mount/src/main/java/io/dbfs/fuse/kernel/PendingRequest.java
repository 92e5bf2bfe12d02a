package io.dbfs.fuse.kernel;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.Errno;
import io.dbfs.common.fs.ReplyReceipt;
import io.dbfs.common.metrics.CallTimes;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A request that gets exactly one reply, from the first thread that claims it. Thread-safe. */
final class PendingRequest {
    private final long unique;
    private final int pid;
    private final CallTimes.Call operation;
    private final long beganNanos;
    /** The replying thread writes this field. The same thread reads it, unless the request was interrupted. */
    private long tookNanos;

    private final Requests requests;
    private final AtomicBoolean answered = new AtomicBoolean();
    private volatile boolean flush;
    private volatile boolean interrupted;
    private volatile boolean abandonable = true;
    private volatile @Nullable Runnable onInterrupt;
    private volatile @Nullable Runnable onAbandon;
    private volatile boolean delivered;
    private volatile @Nullable Runnable afterAnswer;
    private @Nullable ReplyReceipt receipt;

    PendingRequest(long unique, int pid, CallTimes.Call operation, long beganNanos, Requests requests) {
        this.unique = unique;
        this.pid = pid;
        this.operation = operation;
        this.beganNanos = beganNanos;
        this.requests = requests;
    }

    long unique() {
        return unique;
    }

    /** The waiting thread's id in this process's pid namespace; 0 if unknown. */
    int pid() {
        return pid;
    }

    /** Returns the time until the reply, or 0 if there is no reply yet. */
    long tookNanos() {
        return tookNanos;
    }

    long ageNanos() {
        return requests.nowNanos() - beganNanos;
    }

    boolean isAnswered() {
        return answered.get();
    }

    /**
     * Claims the right to reply; false if it was claimed before.
     *
     * @param failure null for a success
     */
    boolean claim(@Nullable Errno failure) {
        boolean first = answered.compareAndSet(false, true);
        if (first) {
            tookNanos = ageNanos();
            operation.took(tookNanos, failure == null ? null : failure.name());
            requests.end(this);
        }
        return first;
    }

    /**
     * Replies without a payload: success, or a failure.
     *
     * @return false if a reply was sent before, or the kernel no longer waits
     */
    boolean answer(Optional<Errno> failure) {
        return claim(failure.orElse(null)) && deliver(failure);
    }

    @CanIgnoreReturnValue
    private boolean deliver(Optional<Errno> failure) {
        boolean accepted = requests.send(unique, failure);
        markDelivered();
        Runnable action = afterAnswer;
        if (action != null) {
            action.run();
        }
        return accepted;
    }

    void markDelivered() {
        delivered = true;
    }

    /** Must be called by the thread that serves the request. */
    ReplyReceipt receipt() {
        if (receipt == null) {
            receipt = new ProcReceipt(Path.of("/proc"), pid, () -> delivered, requests::nowNanos);
        }
        return receipt;
    }

    /** Sets the action to run when a request that is answered later has been answered, or at once if it has been. May run twice. */
    void afterAnswer(Runnable action) {
        afterAnswer = action;
        if (delivered) {
            action.run();
        }
    }

    /** Sets the action to run before a request of a dying program is aborted. Returns false if it has been aborted already. */
    boolean onAbandon(Runnable action) {
        onAbandon = action;
        return !answered.get();
    }

    /** A FLUSH keeps a dying program waiting until {@link #allowAbandon}. Must precede the request's registration. */
    void markAsFlush() {
        flush = true;
        abandonable = false;
    }

    boolean isFlush() {
        return flush;
    }

    /** Called when the handler has recorded what must be known once the program is gone. */
    void allowAbandon() {
        abandonable = true;
    }

    boolean isAbandonable() {
        return abandonable;
    }

    /** The program is dying and no longer waits. */
    void abandon() {
        if (!claim(Errno.EINTR)) {
            return;
        }
        Runnable action = onAbandon;
        if (action != null) {
            action.run();
        }
        deliver(Optional.of(Errno.EINTR));
    }

    /** Sets the action to run when the waiting program gets a signal, or at once if it has already got one. May run twice. */
    void onInterrupt(Runnable action) {
        onInterrupt = action;
        if (interrupted) {
            action.run();
        }
    }

    /** The waiting program got a signal. */
    void interrupt() {
        interrupted = true;
        Runnable action = onInterrupt;
        if (action != null) {
            action.run();
        }
    }
}
