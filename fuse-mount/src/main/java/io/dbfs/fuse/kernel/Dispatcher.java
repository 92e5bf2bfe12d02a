package io.dbfs.fuse.kernel;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.log.CurrentOperation;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.takeover.Intent;
import java.nio.BufferUnderflowException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to its handler, and ensures that every request gets a reply. */
final class Dispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

    private record Served(Handler handler, CallTimes.Call operation) {}

    private final Map<Opcode, Served> handlers = new EnumMap<>(Opcode.class);

    private final Map<Opcode, Consumer<HandleId>> registrations = new EnumMap<>(Opcode.class);

    private final Requests requests;
    private final OperationLog log;
    private final LongPredicate abandoned;

    Dispatcher(Requests requests) {
        this.requests = requests;
        this.log = new OperationLog(requests.nowNanos());
        this.abandoned = requests::isAbandoned;
        requests.register(this);
    }

    /** Adds a handler; must be called before the first request. */
    Dispatcher on(Opcode opcode, Handler handler) {
        handlers.put(opcode, new Served(handler, requests.operation(opcode)));
        return this;
    }

    /** Adds an action for requests of an opcode that runs in the order in which the kernel sent them, before they are served. */
    Dispatcher onTaken(Opcode opcode, Consumer<HandleId> registration) {
        registrations.put(opcode, registration);
        return this;
    }

    /** Registers a received request; {@link #dispatch} follows. Must not block or fail. */
    void register(Request request, int length) {
        Opcode opcode = request.peekOpcode(length);
        Consumer<HandleId> registration = opcode == null ? null : registrations.get(opcode);
        if (registration != null) {
            request.peekHandle(length).ifPresent(registration);
        }
    }

    /** Fails a request with EIO without serving it. */
    void refuse(Request request, Reply reply) {
        reply.begin(request.peekUnique());
        reply.error(Errno.EIO);
    }

    /** Serves a request of this length. */
    void dispatch(Intent intent, Request request, int length, Reply reply) {
        try {
            request.begin(intent, length);
        } catch (BufferUnderflowException malformed) {
            LOG.error("request of {} bytes is malformed", length);
            reply.begin(request.unique());
            reply.error(Errno.EIO);
            return;
        }
        @Nullable Opcode opcode = Opcode.of(request.opcode());
        @Nullable Served served = opcode == null ? null : handlers.get(opcode);
        boolean expectsReply = opcode == null || opcode.expectsReply();
        if (opcode != null && expectsReply && served != null) {
            reply.begin(requests.begin(request.unique(), request.caller().pid(), opcode, served.operation()));
        } else {
            reply.begin(request.unique());
        }
        if (served != null) {
            CurrentOperation.detectAbandoned(abandoned);
            long before = CurrentOperation.set(requests.operationId(request.unique()));
            try {
                run(served.handler(), request, reply, expectsReply);
                if (OperationLog.isSlow(reply.tookNanos())) {
                    log.slow(request, reply.tookNanos(), requests.nowNanos());
                }
            } finally {
                var _ = CurrentOperation.set(before);
            }
        } else if (expectsReply) {
            reply.error(Errno.ENOSYS);
        }
    }

    private void run(Handler handler, Request request, Reply reply, boolean expectsReply) {
        Errno errno = Errno.EIO;
        try {
            handler.handle(request, reply);
        } catch (FsException expected) {
            errno = expected.errno();
            log.failed(request, errno, String.valueOf(expected.getMessage()), requests);
        } catch (BufferUnderflowException malformed) {
            LOG.error("{} of inode {} is malformed", Opcode.of(request.opcode()), request.node());
        } catch (Throwable fault) {
            LOG.error(
                    "{} of inode {}: internal error, returned EIO", Opcode.of(request.opcode()), request.node(), fault);
        }
        if (expectsReply && !reply.isSent()) {
            reply.error(errno);
        }
    }

    /** Serves the requests of one opcode. An {@link io.dbfs.common.FsException} is sent as the reply. */
    @FunctionalInterface
    interface Handler {
        void handle(Request request, Reply reply);
    }

    /**
     * Logs operations that were slow or failed because of a system fault. It logs at most one line per second, because
     * a program may keep retrying a failing read. Thread-safe.
     */
    private static final class OperationLog {
        private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(5);
        private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
        /** These errors indicate a system fault rather than an invalid request. */
        private static final Set<Errno> FAULTS = EnumSet.of(Errno.EIO, Errno.ETIMEDOUT, Errno.ENOTCONN);

        private final AtomicLong nextNanos;

        /** @param nowNanos the current time on the clock that times the operations */
        OperationLog(long nowNanos) {
            nextNanos = new AtomicLong(nowNanos);
        }

        /** Whether an operation that took this long may need a line. */
        static boolean isSlow(long tookNanos) {
            return tookNanos >= SLOW_NANOS;
        }

        void slow(Request request, long tookNanos, long nowNanos) {
            if (mayLog(nowNanos)) {
                LOG.warn(
                        "{} of inode {} took {} ms",
                        Opcode.of(request.opcode()),
                        request.node(),
                        TimeUnit.NANOSECONDS.toMillis(tookNanos));
            }
        }

        void failed(Request request, Errno errno, String reason, Requests clock) {
            if (FAULTS.contains(errno) && mayLog(clock.nowNanos())) {
                LOG.warn(
                        "{} of inode {} failed with {}: {}",
                        Opcode.of(request.opcode()),
                        request.node(),
                        errno,
                        reason);
            }
        }

        private boolean mayLog(long nowNanos) {
            long next = nextNanos.get();
            return nowNanos - next >= 0 && nextNanos.compareAndSet(next, nowNanos + PAUSE_NANOS);
        }
    }
}
