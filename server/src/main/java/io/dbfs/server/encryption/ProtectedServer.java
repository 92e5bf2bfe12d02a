package io.dbfs.server.encryption;

import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.admin.connection.Polling;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.host.CommandError;
import io.dbfs.proto.DirectoryKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a server in its data directory: unlocks the directory first, waits if the key is not reachable yet, and restarts the server
 * within this process when its directory is to be encrypted. Thread-safe.
 */
public final class ProtectedServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProtectedServer.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final ServerStorage storage;
    private final SupernodeLink supernode;
    private final Starter starter;
    private final DirectoryReporter reporter;
    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final Thread waiter = DaemonThreads.create("unlock", this::awaitKey);
    private final List<Consumer<String>> listeners = new ArrayList<>();
    private volatile boolean closing;
    private @Nullable Running running;
    private String waiting = "";

    /** A server that has been started. */
    public record Running(
            Consumer<Consumer<String>> status,
            BooleanSupplier rejoined,
            CompletableFuture<String> failed,
            Supplier<List<String>> supernodes,
            AutoCloseable handle) {}

    /** Starts a server. */
    @FunctionalInterface
    public interface Starter {
        Running start(Path directory) throws IOException;
    }

    /** Changes nothing until {@link #start}. */
    public ProtectedServer(String member, ServerStorage storage, SupernodeLink supernode, Starter starter) {
        this.storage = storage;
        this.supernode = supernode;
        this.starter = starter;
        this.reporter = new DirectoryReporter(List.of(member), storage, supernode, this::convert);
    }

    /** Starts the server, or begins to wait for its key. After a failure, nothing has to be closed. */
    public synchronized void start() throws IOException {
        try {
            run(storage.open(() -> closing));
            reporter.start();
        } catch (KeyUnreachableException e) {
            waiting = String.valueOf(e.getMessage());
            LOG.warn("{} ({})", waiting, String.valueOf(e.getCause()));
            waiter.start();
        } catch (IOException | RuntimeException e) {
            supernode.close();
            storage.close();
            throw e;
        }
    }

    private void awaitKey() {
        while (Polling.pause(RETRY_DELAY)) {
            try {
                Path directory = storage.open(() -> closing);
                synchronized (this) {
                    if (!closing) {
                        run(directory);
                        reporter.start();
                    }
                }
                return;
            } catch (KeyUnreachableException e) {
                LOG.debug("the key is still unreachable", e);
            } catch (IOException | RuntimeException e) {
                fail(e);
                return;
            }
        }
    }

    private void run(Path directory) throws IOException {
        Running started = starter.start(directory);
        running = started;
        supernode.follow(started.supernodes());
        CompletableFuture<Void> _ = started.failed().thenAccept(failed::complete);
        listeners.forEach(started.status());
    }

    private synchronized void convert(byte[] wrappingKey) {
        if (closing) {
            return;
        }
        try {
            List<String> known = supernode.addresses();
            supernode.follow(() -> known);
            stop();
            run(storage.encrypt(
                    wrappingKey,
                    DirectoryKeys.newBuilder().addAllSupernodes(known).build(),
                    () -> closing));
        } catch (IOException | RuntimeException e) {
            fail(e);
        }
    }

    /** The process then exits, and its next start continues the work. */
    private void fail(Exception failure) {
        if (!closing) {
            LOG.debug("the server cannot start", failure);
            failed.complete(CommandError.about(failure).line());
        }
    }

    /** Calls the listener with one line whenever the status of the server changes. */
    public synchronized void listen(Consumer<String> listener) {
        listeners.add(listener);
        if (running != null) {
            running.status().accept(listener);
        } else if (!waiting.isEmpty()) {
            listener.accept(waiting);
        }
    }

    /** Whether the server runs and has caught up with its group. */
    public synchronized boolean hasRejoined() {
        return running != null && running.rejoined().getAsBoolean();
    }

    /** Completes with one line when the server has failed permanently. */
    public CompletableFuture<String> failed() {
        return failed.copy();
    }

    private void stop() throws IOException {
        Running stopping = running;
        running = null;
        try {
            if (stopping != null) {
                stopping.handle().close();
            }
        } catch (Exception e) {
            throw new IOException("the server did not stop: " + e, e);
        }
    }

    @Override
    public void close() throws IOException {
        closing = true;
        // A server that is starting or stopping must not be interrupted.
        synchronized (this) {
            waiter.interrupt();
        }
        Uninterruptibles.joinUninterruptibly(waiter);
        reporter.close();
        supernode.close();
        try (storage) {
            synchronized (this) {
                stop();
            }
        }
    }
}
