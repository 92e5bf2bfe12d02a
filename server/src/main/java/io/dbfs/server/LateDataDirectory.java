package io.dbfs.server;

import io.dbfs.admin.connection.Polling;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.host.CommandError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Restarts a storage process within the JVM when the data directory that it lacked is mounted or has space again. Thread-safe. */
final class LateDataDirectory implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final long FREE_BYTES_MIN = 16L << 20;

    private final Path data;
    private final boolean wasMounted;
    private final CompletableFuture<Void> awaited = new CompletableFuture<>();
    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final List<Consumer<String>> listeners = new ArrayList<>();
    private Optional<Servers.Server> running = Optional.empty();
    private volatile boolean closed;

    LateDataDirectory(Path data) {
        this.data = data;
        wasMounted = isMounted();
    }

    private boolean isMounted() {
        return Files.exists(data.resolve(DataDirectory.LOCK_FILE));
    }

    /** Notes why the process runs without the directory. Other causes than these two need an administrator. */
    void unavailable(String cause) {
        if (!wasMounted || cause.contains("No space left")) {
            awaited.complete(null);
        }
    }

    /** Returns a server that stands for the given one and its successor. */
    synchronized Servers.Server supervise(Servers.Server first, StartFailures.Start<Servers.Server> complete) {
        use(first);
        CompletableFuture<Void> _ = awaited.thenRun(() -> DaemonThreads.start("await-data", () -> {
            while (!closed && Polling.pause(POLL_INTERVAL)) {
                if (isMounted() && data.toFile().getUsableSpace() >= FREE_BYTES_MIN) {
                    restart(complete);
                    return;
                }
            }
        }));
        return new Servers.Server(first.name(), this::listen, this::hasRejoined, failed, this);
    }

    private void use(Servers.Server server) {
        running = Optional.of(server);
        listeners.forEach(server.status());
        CompletableFuture<Void> _ = server.failed().thenAccept(failed::complete);
    }

    private synchronized void listen(Consumer<String> listener) {
        listeners.add(listener);
        running.ifPresent(server -> server.status().accept(listener));
    }

    private synchronized boolean hasRejoined() {
        return running.filter(server -> server.rejoined().getAsBoolean()).isPresent();
    }

    private synchronized void restart(StartFailures.Start<Servers.Server> complete) {
        if (closed) {
            return;
        }
        try {
            stop();
            use(complete.run());
        } catch (IOException | RuntimeException e) {
            failed.complete(CommandError.about(e).line());
        }
    }

    private void stop() throws IOException {
        Optional<Servers.Server> stopping = running;
        running = Optional.empty();
        try {
            if (stopping.isPresent()) {
                stopping.get().handle().close();
            }
        } catch (Exception e) {
            throw new IOException("the server did not stop: " + e, e);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        stop();
    }
}
