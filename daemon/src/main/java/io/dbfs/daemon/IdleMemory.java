package io.dbfs.daemon;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.fuse.libfuse.LibC;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Returns unused memory to the system. Neither the serial collector nor malloc(3) does this by itself, so a mount would keep its
 * peak size. Used by one thread at a time.
 */
final class IdleMemory {
    private static final Duration PERIOD = Duration.ofSeconds(30);

    private final LongSupplier trim;
    private final Runnable release;
    /** Cleared by the next garbage collection; an idle process may have none for minutes. */
    private WeakReference<Object> sinceCollection = new WeakReference<>(new Object());

    private boolean hasWorked;

    /**
     * @param trim frees buffers that were not used since the last call; returns their size in bytes
     * @param release returns garbage to the system
     */
    IdleMemory(LongSupplier trim, Runnable release) {
        this.trim = trim;
        this.release = release;
    }

    /** Trims this process's memory periodically until the result is closed. */
    static AutoCloseable start(LongSupplier trim) {
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("idle-memory"));
        IdleMemory memory = new IdleMemory(trim, () -> {
            System.gc();
            LibC.trimMemory();
        });
        Future<?> _ = thread.scheduleWithFixedDelay(
                memory::releaseIfIdle, PERIOD.toSeconds(), PERIOD.toSeconds(), TimeUnit.SECONDS);
        return thread::shutdownNow;
    }

    /** Releases memory if buffers were freed or the process has become idle. */
    void releaseIfIdle() {
        boolean works = sinceCollection.refersTo(null);
        boolean released = trim.getAsLong() > 0 || (hasWorked && !works);
        if (released) {
            release.run();
        }
        if (works || released) {
            sinceCollection = new WeakReference<>(new Object());
        }
        hasWorked = works;
    }
}
