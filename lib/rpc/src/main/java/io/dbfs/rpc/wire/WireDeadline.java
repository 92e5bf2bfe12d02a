package io.dbfs.rpc.wire;

import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Runs an action, such as closing a connection, on timeout; closing the deadline disarms it. Thread-safe. */
public final class WireDeadline implements AutoCloseable {
    /** Returned by {@link #check} if no further check is needed. */
    static final long NEVER_NANOS = Long.MAX_VALUE;

    private final Runnable late;
    private final Duration timeout;
    private final long startNanos;
    private final @Nullable InetSocketAddress peer;
    private @Nullable String passed;
    private boolean disarmed;

    private WireDeadline(Runnable late, Duration timeout, @Nullable InetSocketAddress peer) {
        this.late = late;
        this.timeout = timeout;
        this.startNanos = DeadlineMonitor.CLOCK.getAsLong();
        this.peer = peer;
    }

    /**
     * Starts a deadline.
     *
     * @param late runs on timeout. It must not block: other deadlines and {@link #close} wait for it
     */
    public static WireDeadline start(Duration timeout, Runnable late) {
        return start(timeout, late, null);
    }

    /** As {@link #start(Duration, Runnable)}, but expires early if the host of {@code peer} has failed. */
    static WireDeadline start(Duration timeout, Runnable late, @Nullable InetSocketAddress peer) {
        WireDeadline deadline = new WireDeadline(late, timeout, peer);
        DeadlineMonitor.arm(deadline);
        return deadline;
    }

    /** Whether it has expired. */
    public synchronized boolean hasPassed() {
        return passed != null;
    }

    /** The reason, for the waiting thread. */
    public synchronized SocketTimeoutException exception() {
        return new SocketTimeoutException(passed);
    }

    /** Nanoseconds from the start to the first check. */
    long firstCheckNanos() {
        return nextCheckNanos(0);
    }

    private long nextCheckNanos(long waitedNanos) {
        long left = timeout.toNanos() - waitedNanos;
        return peer == null ? left : Math.min(left, Math.max(0, HostProbe.PROBE_AFTER.toNanos() - waitedNanos));
    }

    /** Runs the action if it is due. Returns the nanoseconds to the next check. */
    synchronized long check(long nowNanos) {
        if (disarmed) {
            return NEVER_NANOS;
        }
        long waitedNanos = nowNanos - startNanos;
        if (waitedNanos >= timeout.toNanos()) {
            pass("no answer in " + timeout.toMillis() + " ms");
            return NEVER_NANOS;
        }
        if (peer != null && DeadlineMonitor.HOSTS.isUnreachable(peer, startNanos, nowNanos)) {
            pass("its host does not respond");
            return NEVER_NANOS;
        }
        return nextCheckNanos(waitedNanos);
    }

    private void pass(String why) {
        passed = why;
        disarmed = true;
        DeadlineMonitor.disarm(this);
        late.run();
    }

    @Override
    public void close() {
        synchronized (this) {
            disarmed = true;
        }
        DeadlineMonitor.disarm(this);
    }
}
