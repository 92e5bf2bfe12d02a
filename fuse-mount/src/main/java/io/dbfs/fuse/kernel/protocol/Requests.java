package io.dbfs.fuse.kernel.protocol;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.kenai.jffi.MemoryIO;
import io.dbfs.common.Errno;
import io.dbfs.common.metrics.CallTimes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * The requests in progress, which can be interrupted by signals. Thread-safe.
 *
 * <p>Any signal ends a wait for a lock. Other requests continue unless the program is dying, as on a local disk: programs do not
 * expect EINTR from file operations. The kernel only reports the first signal, so an interrupted request is polled until it is
 * answered. The thread that serves a dead program's request completes it anyway, and its reply is discarded.
 */
public final class Requests {
    private static final long LOOK_MILLIS = 100;

    private final ConcurrentMap<Long, PendingRequest> pending = new ConcurrentHashMap<>();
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
     * @param firstId of the mount's operations in log lines; random, so that those of two mounts differ
     */
    public Requests(
            Outlet outlet, Signals signals, ScheduledExecutorService timer, CallTimes operations, long firstId) {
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
            request.deferAbandon();
        }
        pending.put(unique, request);
        return request;
    }

    /** The id of a request in the log lines of all processes. */
    long operationId(long unique) {
        return firstId + unique;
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
        look(request);
    }

    /** Aborts the request if the program is dying; otherwise checks again soon. */
    private void look(PendingRequest request) {
        if (request.isAnswered()) {
            return;
        }
        if (request.isAbandonable() && signals.isDying(request.pid())) {
            request.abandon();
            return;
        }
        try {
            ScheduledFuture<?> unused = timer.schedule(() -> look(request), LOOK_MILLIS, TimeUnit.MILLISECONDS);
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
    public synchronized void close() {
        closed = true;
        timer.shutdownNow();
    }
}
