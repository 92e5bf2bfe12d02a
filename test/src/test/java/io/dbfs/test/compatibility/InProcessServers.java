package io.dbfs.test.compatibility;

import io.dbfs.common.config.Schema;
import io.dbfs.server.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Supernode processes and storage nodes that run in this JVM, each started from its configuration file. */
final class InProcessServers implements AutoCloseable {
    private final Map<Path, Servers.Server> running = new ConcurrentHashMap<>();

    void start(Path... files) throws IOException {
        for (Path file : files) {
            running.put(file, isSupernode(file) ? Servers.supernode(file) : Servers.node(file));
        }
    }

    private void stop(Path file) {
        try {
            Objects.requireNonNull(running.remove(file)).handle().close();
        } catch (Exception e) {
            throw new AssertionError("cannot stop the server of " + file, e);
        }
    }

    /** Stops all nodes at the same time, because each one waits for a quorum to acknowledge its shutdown, and then the supernode. */
    @Override
    public void close() {
        CompletableFuture.allOf(running.keySet().stream()
                        .filter(file -> !isSupernode(file))
                        .map(file -> CompletableFuture.runAsync(() -> stop(file), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        running.keySet().forEach(this::stop);
    }

    private static boolean isSupernode(Path file) {
        return Schema.roleOf(file).orElseThrow().equals("supernode");
    }
}
