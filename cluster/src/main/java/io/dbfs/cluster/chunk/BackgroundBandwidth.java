package io.dbfs.cluster.chunk;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the total bandwidth of a node's background work, and lowers the limit while the host is busy. Urgent work,
 * such as repair, does not wait but is still charged, which delays other work. Thread-safe.
 */
public final class BackgroundBandwidth implements AutoCloseable {
    /** The default limit, in bytes per second. */
    public static final long DEFAULT = 64L << 20;

    /** Up to this load of the host, background work gets all of its bandwidth. */
    private static final double UNTHROTTLED_LOAD_MAX = 0.5;
    /** The minimum share of the bandwidth, so that work also finishes on a host that is always busy. */
    private static final double SHARE_MIN = 0.1;
    /** Work that does not wait delays the rest by at most this much. */
    private static final long DEBT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final long bytesPerSecond;
    private final LongSupplier nanoClock;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition closing = lock.newCondition();
    /** The time at which the bytes charged so far are paid off at the permitted rate. */
    private long paidNanos;

    private double share = 1;
    private boolean closed;

    /**
     * Creates a limiter.
     *
     * @param bytesPerSecond the limit on an idle host; positive
     * @param nanoClock monotonic clock, in nanoseconds
     */
    public BackgroundBandwidth(long bytesPerSecond, LongSupplier nanoClock) {
        if (bytesPerSecond <= 0) {
            throw new IllegalArgumentException("bytesPerSecond: " + bytesPerSecond + " (expected: > 0)");
        }
        this.bytesPerSecond = bytesPerSecond;
        this.nanoClock = nanoClock;
        paidNanos = nanoClock.getAsLong();
    }

    /**
     * Waits until a piece may be read or copied. Pieces should be short, about 1 MiB, because each is permitted as a whole.
     *
     * @throws FsException EINTR if the limiter is closed, or the thread interrupted, whose interrupt flag is set then
     */
    public void take(int bytes) {
        take(bytes, () -> share);
    }

    /** As {@link #take(int)}, whatever the load of the host. A mirror must keep up with its source, and causes load itself. */
    public void takeAtFullRate(int bytes) {
        take(bytes, () -> 1);
    }

    private void take(int bytes, DoubleSupplier permittedShare) {
        lock.lock();
        try {
            for (long left = waitNanos(); left > 0 && !closed; left = waitNanos()) {
                var _ = closing.awaitNanos(left);
            }
            if (closed) {
                throw new FsException(Errno.EINTR, "background work was cancelled because the node is stopping");
            }
            pay(bytes, permittedShare.getAsDouble());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "background work was interrupted", e);
        } finally {
            lock.unlock();
        }
    }

    /** Counts bytes of work that does not wait. */
    public void charge(int bytes) {
        lock.lock();
        try {
            pay(bytes, share);
        } finally {
            lock.unlock();
        }
    }

    private void pay(int bytes, double permittedShare) {
        long now = nanoClock.getAsLong();
        long cost = (long) (bytes / (bytesPerSecond * permittedShare) * TimeUnit.SECONDS.toNanos(1));
        // Bandwidth that was not used is not saved up.
        paidNanos = now + Math.min(Math.max(0, paidNanos - now) + cost, DEBT_NANOS_MAX);
    }

    /**
     * Sets the host's total load, including background work. The full bandwidth is available up to 50 % load, and at
     * least 10 % always remains.
     *
     * @param load from 0 (idle) to 1
     */
    public void setLoad(double load) {
        lock.lock();
        try {
            share = Math.min(1, Math.max(SHARE_MIN, (1 - load) / (1 - UNTHROTTLED_LOAD_MAX)));
        } finally {
            lock.unlock();
        }
    }

    /** How long the next piece has to wait; not positive: it may begin. */
    long waitNanos() {
        lock.lock();
        try {
            return paidNanos - nanoClock.getAsLong();
        } finally {
            lock.unlock();
        }
    }

    /** Cancels all waits. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            closing.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
