package io.dbfs.supernode;

import io.dbfs.common.concurrent.DaemonThreads;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that runs one task every second until it is closed. */
final class BackgroundWork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundWork.class);
    private static final long PERIOD_SECONDS = 1;

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("supernode-background"));

    BackgroundWork(Runnable round) {
        Future<?> _ = thread.scheduleWithFixedDelay(() -> run(round), PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    /** Catches failures, because the executor would cancel all later runs. */
    private static void run(Runnable round) {
        try {
            round.run();
        } catch (RuntimeException failure) {
            LOG.error("background work of the supernode failed; next round in {} s", PERIOD_SECONDS, failure);
        }
    }

    /** Waits for a run in progress, so that it never uses a closed store. */
    @Override
    public void close() {
        if (!DaemonThreads.finish(thread)) {
            LOG.warn("background work of the supernode is still running after shutdown");
        }
    }
}
