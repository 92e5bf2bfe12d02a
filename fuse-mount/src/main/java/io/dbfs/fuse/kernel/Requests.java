package io.dbfs.fuse.kernel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.kenai.jffi.MemoryIO;
import io.dbfs.common.Errno;
import io.dbfs.common.fs.ReplyReceipt;
import io.dbfs.common.metrics.CallTimes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The requests in progress, which can be interrupted by signals. Thread-safe.
 *
 * <p>Any signal ends a wait for a lock. Other requests continue unless the program is dying, as on a local disk: programs do not
 * expect EINTR from file operations. The kernel only reports the first signal, so an interrupted request is polled until it is
 * answered. The thread that serves a dead program's request completes it anyway, and its reply is discarded.
 *
 * <p>The kernel closes the files of a program after it has delivered the fatal signal, and need not interrupt these FLUSH
 * requests. Therefore slow ones are polled too.
 */
final class Requests {
    private static final long POLL_MILLIS = 100;
    /** How long a terminated program waits for each file, so that its data is normally committed when it has exited. */
    private static final long EXIT_FLUSH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final ThreadLocal<PendingRequest> SERVED = new ThreadLocal<>();

    private final ConcurrentMap<Long, PendingRequest> pending = new ConcurrentHashMap<>();
    private final AtomicBoolean flushCheckScheduled = new AtomicBoolean();
    private final Outlet outlet;
    private final Signals signals;
    private final CallTimes operations;
    private final long firstId;
    private final ScheduledExecutorService timer;

    @GuardedBy("this")
    private final ByteBuffer header =
            ByteBuffer.allocateDirect(RequestMemory.REPLY_HEADER_BYTES).order(ByteOrder.nativeOrder());

    @GuardedBy("this")
    private boolean closed;

    private final long headerAddress = MemoryIO.getInstance().getDirectBufferAddress(header);

    /**
     * @param timer is shut down by {@link #close}
     * @param operations measures the requests
     * @param firstId the first operation id in log lines; it is random, so that the ids of two mounts differ
     */
    Requests(Outlet outlet, Signals signals, ScheduledExecutorService timer, CallTimes operations, long firstId) {
        this.outlet = outlet;
        this.signals = signals;
        this.operations = operations;
        this.firstId = firstId;
        this.timer = timer;
    }

    void register(Dispatcher dispatcher) {
        dispatcher.on(Opcode.INTERRUPT, this::interrupt);
    }

    /** Registers a request that has been read and will be answered. */
    PendingRequest begin(long unique, int pid, Opcode opcode, CallTimes.Call operation) {
        PendingRequest request = new PendingRequest(unique, pid, operation, nowNanos(), this);
        if (opcode == Opcode.FLUSH) {
            // The parent of a killed process must not find its locks still held.
            request.markAsFlush();
        }
        pending.put(unique, request);
        SERVED.set(request);
        if (request.isFlush()) {
            scheduleFlushCheck();
        }
        return request;
    }

    /** Follows the reply to the request that the calling thread is serving. */
    ReplyReceipt currentReply() {
        PendingRequest request = SERVED.get();
        return request == null ? ReplyReceipt.NONE : request.receipt();
    }

    /** The id of a request in the log lines of all processes. */
    long operationId(long unique) {
        return firstId + unique;
    }

    /** Returns whether no program waits for an operation. It checks the signals itself, because no thread may be free to read an interrupt. */
    boolean isAbandoned(long operationId) {
        PendingRequest request = pending.get(operationId - firstId);
        return request == null || timer.isShutdown() || signals.fatalSignal(request.pid()) != Signals.State.NONE;
    }

    long nowNanos() {
        return operations.now();
    }

    /** Measures requests of this kind. */
    CallTimes.Call operation(Opcode opcode) {
        return operations.of(opcode.name().toLowerCase(Locale.ROOT));
    }

    void end(PendingRequest request) {
        pending.remove(request.unique());
    }

    /**
     * If the request is unknown, another thread may have read but not registered it yet: the kernel must send the interrupt
     * again.
     */
    private void interrupt(Request in, Reply reply) {
        PendingRequest request = pending.get(in.u64());
        if (request == null) {
            reply.error(Errno.EAGAIN);
            return;
        }
        request.interrupt();
        abortIfDying(request);
    }

    /** Aborts the request if the program is dying; otherwise checks again soon. */
    private void abortIfDying(PendingRequest request) {
        if (request.isAnswered()) {
            return;
        }
        if (request.isAbandonable() && signals.fatalSignal(request.pid()) == Signals.State.PENDING) {
            request.abandon();
            return;
        }
        schedule(() -> abortIfDying(request));
    }

    private void scheduleFlushCheck() {
        if (flushCheckScheduled.compareAndSet(false, true)) {
            schedule(this::checkFlushes);
        }
    }

    /** Aborts the slow FLUSH requests of programs that a signal has terminated. Repeats while any FLUSH is in progress. */
    void checkFlushes() {
        flushCheckScheduled.set(false);
        for (PendingRequest request : pending.values()) {
            if (!request.isFlush()) {
                continue;
            }
            if (request.isAbandonable()
                    && request.ageNanos() >= EXIT_FLUSH_NANOS
                    && signals.fatalSignal(request.pid()) == Signals.State.DELIVERED) {
                request.abandon();
            } else {
                scheduleFlushCheck();
            }
        }
    }

    private void schedule(Runnable check) {
        try {
            var _ = timer.schedule(check, POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException ended) {
            // The mount has ended, and all waits with it.
        }
    }

    synchronized boolean send(long unique, Optional<Errno> failure) {
        if (closed) {
            return false;
        }
        int error = failure.map(errno -> -errno.code()).orElse(0);
        header.clear().putInt(RequestMemory.REPLY_HEADER_BYTES).putInt(error).putLong(unique);
        return outlet.send(headerAddress, RequestMemory.REPLY_HEADER_BYTES);
    }

    /** Stops sending: the descriptor's number may be reused. */
    synchronized void close() {
        closed = true;
        timer.shutdownNow();
    }
}
