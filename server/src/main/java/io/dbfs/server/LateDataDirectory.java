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

/** Runs a storage process without its data directory, and restarts it within the JVM when that is mounted. Thread-safe. */
final class LateDataDirectory implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final List<Consumer<String>> listeners = new ArrayList<>();
    private Optional<Servers.Server> running;
    private volatile boolean closed;

    private LateDataDirectory(Servers.Server partial) {
        running = Optional.of(partial);
    }

    static Servers.Server await(Path data, Servers.Server partial, StartFailures.Start<Servers.Server> complete) {
        LateDataDirectory late = new LateDataDirectory(partial);
        DaemonThreads.start("await-data", () -> {
            while (!late.closed && Polling.pause(POLL_INTERVAL)) {
                if (Files.exists(data.resolve(DataDirectory.LOCK_FILE))) {
                    late.restart(complete);
                    return;
                }
            }
        });
        return new Servers.Server(partial.name(), late::listen, late.failed, late);
    }

    private synchronized void listen(Consumer<String> listener) {
        listeners.add(listener);
        running.ifPresent(server -> server.status().accept(listener));
    }

    private synchronized void restart(StartFailures.Start<Servers.Server> complete) {
        if (closed) {
            return;
        }
        try {
            stop();
            Servers.Server server = complete.run();
            running = Optional.of(server);
            listeners.forEach(server.status());
            CompletableFuture<Void> unused = server.failed().thenAccept(failed::complete);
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
