package io.dbfs.client;

import io.dbfs.common.concurrent.DaemonThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads and timers of a mount. Pools start threads on demand. */
final class MountThreads {
    private static final Logger LOG = LoggerFactory.getLogger(MountThreads.class);
    /** Concurrent commits; each mostly waits for the network. */
    private static final int WORKERS = 8;
    /** Queue limit: at most one task per open file, and a few reports. */
    private static final int TASKS_MAX = 100_000;

    /** Queue limit of notices to the kernel; beyond it, the kernel's cache timeouts apply. */
    private static final int NOTICES_MAX = 50_000;

    /** Concurrent page invalidations that a request waits for. */
    private static final int URGENT_NOTICES_MAX = 16;

    private final ExecutorService workers = new ThreadPoolExecutor(
            WORKERS,
            WORKERS,
            60,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(TASKS_MAX),
            DaemonThreads.factory("dbfs-commit"));
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("dbfs-timer"));
    private final ScheduledExecutorService sessionTimer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("dbfs-session"));
    private final ScheduledExecutorService invalidationTimer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("dbfs-watch"));
    private final ExecutorService connectors = Executors.newCachedThreadPool(DaemonThreads.factory("dbfs-connect"));

    /** It runs at most one task for each cluster. */
    private final ExecutorService retries = Executors.newCachedThreadPool(DaemonThreads.factory("dbfs-retry"));
    /** The caller limits the number of tasks. */
    private final ExecutorService listings = Executors.newCachedThreadPool(DaemonThreads.factory("dbfs-list"));

    private final ExecutorService notices = new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(NOTICES_MAX), DaemonThreads.factory("dbfs-notice"));
    private final ExecutorService urgentNotices = new ThreadPoolExecutor(
            0,
            URGENT_NOTICES_MAX,
            60,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.factory("dbfs-urgent"));

    /** Runs background commits, which may block. */
    ExecutorService workers() {
        return workers;
    }

    /** Repeats commits that have timed out. */
    Executor retries() {
        return retries;
    }

    /** Runs timeouts and other short tasks. Must not block, because it also frees memory and ends waits. */
    ScheduledExecutorService timer() {
        return timer;
    }

    /** Renews the session; its requests block. */
    ScheduledExecutorService sessionTimer() {
        return sessionTimer;
    }

    /** Maintains the invalidation streams; must not block. */
    ScheduledExecutorService invalidationTimer() {
        return invalidationTimer;
    }

    /** Connects invalidation streams, with at most one task per Raft group. */
    Executor connectors() {
        return connectors;
    }

    /** Fetches listings ahead of programs. */
    Executor listings() {
        return listings;
    }

    /** Sends notices to the kernel, one at a time and in order; they may block in the kernel. */
    Executor notices() {
        return notices;
    }

    /** Sends notices that a request waits for, several at once. Rejects tasks beyond its limit. */
    Executor urgentNotices() {
        return urgentNotices;
    }

    /** Stops the threads that need the connection, after running commits have finished. */
    void closeRequests() {
        sessionTimer.shutdownNow();
        listings.shutdownNow();
        retries.shutdownNow();
        notices.shutdownNow();
        urgentNotices.shutdownNow();
        end(workers);
    }

    /** Stops the threads of the invalidation streams, which must be closed already. */
    void closeStreams() {
        invalidationTimer.shutdownNow();
        connectors.shutdownNow();
    }

    /** Stops the timer, which transports use until they are closed. */
    void closeTimer() {
        end(timer);
    }

    private static void end(ExecutorService executor) {
        if (!DaemonThreads.finish(executor)) {
            LOG.warn(
                    "{} tasks of the mount did not finish",
                    executor.shutdownNow().size());
        }
    }
}
