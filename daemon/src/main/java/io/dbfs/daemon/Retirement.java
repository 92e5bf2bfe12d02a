package io.dbfs.daemon;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.fuse.Mount;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a daemon for its exit after the keeper has asked it to retire. The successor could recover everything as
 * after a crash, but this daemon is warmed up and so shortens the pause. Each step is optional, and is abandoned if it
 * takes too long.
 */
final class Retirement {
    private static final Logger LOG = LoggerFactory.getLogger(Retirement.class);

    /** A request may wait for one that is left to the successor. */
    private static final Duration REQUESTS_TIMEOUT = Duration.ofMillis(200);

    private Retirement() {}

    /** @param fileSystem null if the mount has not reached its servers yet */
    static void run(Mount mount, @Nullable DbfsFileSystem fileSystem, Duration flushTimeout) {
        try {
            if (!mount.pause(REQUESTS_TIMEOUT)) {
                LOG.info("handover: the successor will complete some requests");
            }
            if (fileSystem != null) {
                FutureTask<?> flush = new FutureTask<>(fileSystem::prepareHandover, true);
                DaemonThreads.start("handover", flush);
                flush.get(flushTimeout.toMillis(), TimeUnit.MILLISECONDS);
            }
            LOG.info("handover: flushed, and exiting without unmounting");
        } catch (ExecutionException | TimeoutException e) {
            LOG.info("handover: exiting with changes that the successor will flush: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
