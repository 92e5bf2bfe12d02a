package io.dbfs.common.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates threads that do not keep the process running. An uncaught exception is logged with the thread's name. */
public final class DaemonThreads {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonThreads.class);
    private static final long FINISH_SECONDS = 5;

    private DaemonThreads() {}

    /** Runs a task on a thread of its own. */
    public static void start(String name, Runnable task) {
        create(name, task).start();
    }

    /** Returns an executor that starts a thread for each task, so that the tasks may block. */
    public static Executor executor(String name) {
        return task -> start(name, task);
    }

    /** A thread that is not started yet. */
    public static Thread create(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(
                (ended, failure) -> LOG.error("thread {} terminated with an exception", ended.getName(), failure));
        return thread;
    }

    /** Creates the threads of an executor: NAME-1, NAME-2 and so on. */
    public static ThreadFactory factory(String name) {
        AtomicInteger count = new AtomicInteger();
        return task -> create(name + "-" + count.incrementAndGet(), task);
    }

    /**
     * Shuts an executor down and waits for its tasks, also for those that are queued.
     *
     * @return whether all ended; false after 5 s, or if the caller was interrupted, whose interrupt flag is set then
     */
    public static boolean finish(ExecutorService executor) {
        executor.shutdown();
        try {
            return executor.awaitTermination(FINISH_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
