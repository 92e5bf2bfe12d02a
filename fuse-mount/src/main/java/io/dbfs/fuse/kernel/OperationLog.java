package io.dbfs.fuse.kernel;

import io.dbfs.common.Errno;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs operations of programs that took long, or failed for a reason that is not theirs. At most one line a second: a program may go on
 * reading what cannot be read. Thread-safe.
 */
final class OperationLog {
    private static final Logger LOG = LoggerFactory.getLogger(OperationLog.class);
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Failures of the system, not of what a program asks for. */
    private static final Set<Errno> FAULTS = EnumSet.of(Errno.EIO, Errno.ETIMEDOUT, Errno.ENOTCONN);

    private final AtomicLong nextNanos;

    /** @param nowNanos by the clock of the operations */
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
            LOG.warn("{} of inode {} failed with {}: {}", Opcode.of(request.opcode()), request.node(), errno, reason);
        }
    }

    private boolean mayLog(long nowNanos) {
        long next = nextNanos.get();
        return nowNanos - next >= 0 && nextNanos.compareAndSet(next, nowNanos + PAUSE_NANOS);
    }
}
