package io.dbfs.daemon.process;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.concurrent.DaemonThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the parts of a long-running command in reverse order when it returns or fails, or when the process receives
 * SIGTERM or SIGINT. If parts do not stop in time, the process exits anyway. Thread-safe.
 */
public final class ShutdownSequence implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownSequence.class);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

    private final Deque<Part> parts = new ArrayDeque<>();
    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Thread hook = new Thread(this::close, "signal");
    private boolean ending;

    private ShutdownSequence() {}

    /** Creates a sequence that signals trigger. */
    public static ShutdownSequence begin() {
        ShutdownSequence lifetime = new ShutdownSequence();
        Runtime.getRuntime().addShutdownHook(lifetime.hook);
        return lifetime;
    }

    /** Adds a part to be stopped before all earlier ones; stops it at once if the shutdown has started. */
    public <T extends AutoCloseable> T add(String name, T closeable) {
        Part part = new Part(name, closeable);
        synchronized (parts) {
            if (!ending) {
                parts.push(part);
                return closeable;
            }
        }
        part.end();
        throw CommandFailure.failed("stopped while starting");
    }

    /** Waits for a shutdown request. */
    public void awaitEnd() throws InterruptedException {
        requested.await();
    }

    /** Requests the shutdown: {@link #awaitEnd} returns. */
    public void requestShutdown() {
        requested.countDown();
    }

    /** Stops all parts in reverse order; returns when done or on timeout. */
    @Override
    public void close() {
        requested.countDown();
        boolean mine;
        synchronized (parts) {
            mine = !ending;
            ending = true;
        }
        if (mine) {
            DaemonThreads.start("shutdown", this::endParts);
        }
        awaitParts();
    }

    private void endParts() {
        try {
            for (Part part = next(); part != null; part = next()) {
                part.end();
            }
        } finally {
            ended.countDown();
        }
    }

    private Part next() {
        synchronized (parts) {
            return parts.poll();
        }
    }

    private void awaitParts() {
        try {
            if (!ended.await(END_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.error("shutdown: not complete within {} s, exiting", END_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record Part(String name, AutoCloseable closeable) {
        void end() {
            try {
                closeable.close();
                LOG.info("shutdown: {} ended", name);
            } catch (Exception | Error e) {
                // Continue with the other parts: the write-back is one of them.
                LOG.error("shutdown: {} failed", name, e);
            }
        }
    }
}
