package io.dbfs.common.concurrent;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The time until which a call waits for servers. All waits of one call share it, so that their timeouts do not add up. It starts
 * again whenever the call makes progress. Used by one thread.
 */
public final class CallDeadline {
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final int BACKOFF_DOUBLINGS_MAX = 5;

    private final long timeoutNanos;
    private final LongSupplier nanoTime;
    private final BooleanSupplier keepsWaiting;
    private long endNanos;

    /** A wait with a timeout, such as {@code tryLock}. It returns false if the time has elapsed. */
    @FunctionalInterface
    public interface TimedWait {
        boolean await(long time, TimeUnit unit) throws InterruptedException;
    }

    /** @param keepsWaiting decides after each timeout whether the call waits for another one, as on a hard mount */
    public CallDeadline(long startNanos, Duration timeout, LongSupplier nanoTime, BooleanSupplier keepsWaiting) {
        this.timeoutNanos = timeout.toNanos();
        this.nanoTime = nanoTime;
        this.keepsWaiting = keepsWaiting;
        this.endNanos = startNanos + timeoutNanos;
    }

    /** Returns a deadline that passes after one timeout from now. */
    public static CallDeadline after(Duration timeout, LongSupplier nanoTime) {
        return new CallDeadline(nanoTime.getAsLong(), timeout, nanoTime, () -> false);
    }

    /** Returns the rest of the current timeout. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, endNanos - nanoTime.getAsLong()));
    }

    /** Starts a new timeout. */
    public void restart() {
        endNanos = nanoTime.getAsLong() + timeoutNanos;
    }

    /** Returns whether the call must stop waiting. */
    public boolean hasPassed() {
        return remaining().isZero() && !extend();
    }

    private boolean extend() {
        boolean extended = keepsWaiting.getAsBoolean();
        if (extended) {
            restart();
        }
        return extended;
    }

    /**
     * Repeats a wait until it succeeds.
     *
     * @throws FsException ETIMEDOUT or EINTR
     */
    public void await(String what, TimedWait wait) {
        try {
            while (!wait.await(remaining().toNanos(), TimeUnit.NANOSECONDS)) {
                if (hasPassed()) {
                    throw timedOut(what);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while waiting for " + what);
        }
    }

    /** Waits until a future has completed, normally or not. Fails like {@link #await}. */
    public void awaitDone(String what, Future<?> future) {
        await(what, (time, unit) -> {
            try {
                future.get(time, unit);
                return true;
            } catch (ExecutionException | TimeoutException unsuccessful) {
                return future.isDone();
            }
        });
    }

    /** Runs a request that takes its own timeout, and repeats it after ETIMEDOUT if the call keeps waiting. */
    public <T> T call(String what, Function<Duration, T> request) {
        for (int attempt = 0; !hasPassed(); attempt++) {
            try {
                return request.apply(remaining());
            } catch (FsException e) {
                if (e.errno() != Errno.ETIMEDOUT || !extend()) {
                    throw e;
                }
                backOff(attempt, e);
            }
        }
        throw timedOut(what);
    }

    /** Pauses after a failed attempt, counted from 0. Throws {@code failure} if no time is left for another one. */
    public void backOff(int attempt, FsException failure) {
        long pauseNanos = FIRST_BACKOFF_NANOS << Math.min(attempt, BACKOFF_DOUBLINGS_MAX);
        LockSupport.parkNanos(Math.min(pauseNanos, remaining().toNanos()));
        if (Thread.currentThread().isInterrupted()) {
            throw new FsException(Errno.EINTR, "interrupted after a failure: " + failure.getMessage());
        }
        if (hasPassed()) {
            throw failure;
        }
    }

    private static FsException timedOut(String what) {
        return new FsException(Errno.ETIMEDOUT, "timed out waiting for " + what);
    }
}
