package io.dbfs.client.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A background thread that renews a lease while files are locked. Thread-safe. */
final class LockRenewer {
    private static final Logger LOG = LoggerFactory.getLogger(LockRenewer.class);
    /** The thread exits after this many rounds without any lock. */
    private static final int IDLE_ROUNDS = 5;

    private static final long PAUSE_MILLIS = 250;

    private final Work work;
    private final ThreadFactory threads;
    private final CountDownLatch ended = new CountDownLatch(1);

    @GuardedBy("this")
    private boolean running;

    @GuardedBy("this")
    private @Nullable Thread thread;

    @GuardedBy("this")
    private boolean closed;

    /** Result of a round; {@code OVER}: there is no lease. */
    enum Round {
        RENEWED,
        FAILED,
        OVER
    }

    /** The thread's work. Called without holding this object's lock. */
    interface Work {
        /** Whether there are no locks, waits or unsent requests. */
        boolean isIdle();

        /** Renews the lease once; blocks for a few seconds. */
        Round round();

        /** Called after some idle rounds. Drops the lease if nothing is locked. Returns whether there is none. */
        boolean endIfIdle();
    }

    LockRenewer(Work work, ThreadFactory threads) {
        this.work = work;
        this.threads = threads;
    }

    /** Starts the thread unless it is running. */
    synchronized void keep() {
        if (!running && !closed) {
            running = true;
            Thread started = threads.newThread(this::run);
            thread = started;
            started.start();
        }
    }

    private void run() {
        int idle = 0;
        while (idle < IDLE_ROUNDS && !Thread.currentThread().isInterrupted()) {
            idle = work.isIdle() ? idle + 1 : 0;
            Round round = work.round();
            if (round == Round.OVER) {
                break;
            }
            if (round == Round.FAILED && !Thread.currentThread().isInterrupted()) {
                pause();
            }
        }
        synchronized (this) {
            running = false;
        }
        // A lock taken from here on starts a new thread.
        if (!work.endIfIdle() && !Thread.currentThread().isInterrupted()) {
            keep();
        }
    }

    /** Sleeps for a moment, or until the mount closes. */
    void pause() {
        try {
            if (ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.debug("the mount is closing");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Called when the mount closes. */
    synchronized void close() {
        closed = true;
        if (running && thread != null) {
            thread.interrupt();
        }
        ended.countDown();
    }
}
