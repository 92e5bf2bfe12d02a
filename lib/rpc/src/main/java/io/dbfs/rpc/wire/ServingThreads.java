package io.dbfs.rpc.wire;

import io.dbfs.common.concurrent.DaemonThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The threads that serve a port's connections, one each. Thread-safe. */
final class ServingThreads implements AutoCloseable {
    /** Up to this many threads stay with their connections for a while, which saves the next call a thread switch. */
    private static final int LINGERING_MAX = 128;

    private static final Duration LINGER = Duration.ofSeconds(10);
    private static final Duration LINGER_SHORT = Duration.ofMillis(5);
    private static final long IDLE_SECONDS = 10;

    /** Each thread keeps its own waiter until it exits. */
    private static final ThreadLocal<@Nullable SocketWaiter> WAITER = new ThreadLocal<>();

    private final Function<WireKind, @Nullable WireService> services;
    private final ThreadPoolExecutor threads;

    ServingThreads(int port, int threadsMax, Function<WireKind, @Nullable WireService> services) {
        this.services = services;
        ThreadFactory daemons = DaemonThreads.factory("wire-" + port);
        threads = new ThreadPoolExecutor(
                0,
                threadsMax,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                connections -> daemons.newThread(() -> runThread(connections)));
    }

    /** Serves a connection on a thread; false if none is available. */
    boolean serve(ServedConnection connection) {
        try {
            threads.execute(() -> run(connection));
            return true;
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            DeadlineMonitor.LOG.debug("no thread for {}: {}", connection, e.toString());
            return false;
        }
    }

    private void run(ServedConnection connection) {
        SocketWaiter waiter;
        try {
            waiter = waiter();
        } catch (IOException | OutOfMemoryError e) {
            DeadlineMonitor.LOG.warn("{} cannot be served: {}", connection, e.toString());
            connection.end();
            return;
        }
        connection.serve(waiter, threads.getActiveCount() <= LINGERING_MAX ? LINGER : LINGER_SHORT, services);
    }

    /** Stops the threads once their connections have ended. */
    @Override
    public void close() {
        threads.shutdown();
    }

    /** The life of a thread. */
    private static void runThread(Runnable connections) {
        try {
            connections.run();
        } finally {
            SocketWaiter used = WAITER.get();
            if (used != null) {
                used.close();
            }
        }
    }

    private static SocketWaiter waiter() throws IOException {
        SocketWaiter waiter = WAITER.get();
        if (waiter == null) {
            waiter = new SocketWaiter();
            WAITER.set(waiter);
        }
        return waiter;
    }
}
