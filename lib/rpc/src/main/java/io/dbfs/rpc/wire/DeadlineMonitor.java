package io.dbfs.rpc.wire;

import io.dbfs.common.concurrent.DaemonThreads;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The deadlines of this process's connections, since blocking sockets have no timeouts that cover both reads and writes. A
 * deadline costs one entry in a set, and is met within a fifth of a second. Most are disarmed long before they expire, so the
 * timer wakes up rarely.
 */
final class DeadlineMonitor {
    static final Logger LOG = LoggerFactory.getLogger(DeadlineMonitor.class);
    /** Deadlines are global to the process, and so is their clock: tests use short deadlines instead of a fake. */
    static final LongSupplier CLOCK = System::nanoTime;

    static final HostProbe HOSTS = new HostProbe();

    /** Minimum interval of checks. */
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** No check is scheduled. */
    private static final long NONE = Long.MIN_VALUE;

    private static final Set<WireDeadline> ARMED = ConcurrentHashMap.newKeySet();
    private static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("wire-deadlines"));
    /** When the next check is due, by {@link #CLOCK}. */
    private static final AtomicLong NEXT = new AtomicLong(NONE);

    private DeadlineMonitor() {}

    static void arm(WireDeadline deadline) {
        ARMED.add(deadline);
        checkIn(deadline.firstCheckNanos());
    }

    static void disarm(WireDeadline deadline) {
        ARMED.remove(deadline);
    }

    /** Schedules a check by then, replacing a later one. */
    private static void checkIn(long nanos) {
        long delay = Math.max(nanos, PERIOD_NANOS);
        long due = CLOCK.getAsLong() + delay;
        for (long next = NEXT.get(); next == NONE || due - next < 0; next = NEXT.get()) {
            if (NEXT.compareAndSet(next, due)) {
                ScheduledFuture<?> _ = TIMER.schedule(() -> check(due), delay, TimeUnit.NANOSECONDS);
                return;
            }
        }
    }

    private static void check(long due) {
        // Deadlines armed from now on schedule their own check.
        if (!NEXT.compareAndSet(due, NONE)) {
            return;
        }
        long now = CLOCK.getAsLong();
        long next = WireDeadline.NEVER_NANOS;
        for (WireDeadline deadline : ARMED) {
            try {
                next = Math.min(next, deadline.check(now));
            } catch (RuntimeException | OutOfMemoryError e) {
                // Without another check no deadline of this process would expire any more.
                LOG.warn("check of a deadline failed", e);
                next = PERIOD_NANOS;
            }
        }
        if (next != WireDeadline.NEVER_NANOS) {
            checkIn(next);
        }
    }
}
