package io.dbfs.client.snapshot;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs a bounded number of tasks at once, and stops them all at the first failure. One thread submits tasks. */
final class CloneWorkers implements AutoCloseable {
    static final int THREADS = 16;
    private static final long REPORT_MILLIS = 200;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, DaemonThreads.factory("clone"));
    private final Semaphore idle = new Semaphore(THREADS);
    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
    private final Runnable report;

    /** @param report runs on the submitting thread before each task and while that thread waits; it may throw */
    CloneWorkers(Runnable report) {
        this.report = report;
    }

    /** Waits for an idle thread, and starts the task there. */
    void submit(Runnable task) {
        acquire(1);
        threads.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                failure.compareAndSet(null, e);
            } catch (Error e) {
                failure.compareAndSet(null, new FsException(Errno.EIO, e.toString(), e));
                throw e;
            } finally {
                idle.release();
            }
        });
    }

    /** Waits for all tasks, and throws the first failure. */
    void await() {
        acquire(THREADS);
        idle.release(THREADS);
        requireRunning();
    }

    /** Throws the first failure, if there was one. */
    void requireRunning() {
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    private void acquire(int count) {
        try {
            do {
                requireRunning();
                report.run();
            } while (!idle.tryAcquire(count, REPORT_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.ECANCELED, "the clone was interrupted", e);
        }
    }

    /** Signals the running tasks to stop, and waits for them, so that the caller can remove what they have created. */
    void stop() {
        failure.compareAndSet(null, new FsException(Errno.ECANCELED, "the clone was stopped"));
        idle.acquireUninterruptibly(THREADS);
        idle.release(THREADS);
    }

    @Override
    public void close() {
        stop();
        threads.shutdown();
    }
}
