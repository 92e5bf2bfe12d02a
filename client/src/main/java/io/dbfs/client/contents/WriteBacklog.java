package io.dbfs.client.contents;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The batches of a file that a call has stopped waiting for. The file is stalled until they are committed or refused. Thread-safe. */
final class WriteBacklog {
    private List<CompletableFuture<Void>> batches = List.of();
    private volatile CompletableFuture<Void> done = CompletableFuture.completedFuture(null);

    /** Adds all uncommitted batches of the file. */
    synchronized void addAll(LocalWrites writes) {
        List<CompletableFuture<Void>> current =
                writes.batches().stream().map(WriteBatch::done).toList();
        if (!current.equals(batches)) {
            batches = current;
            done = CompletableFuture.allOf(current.toArray(CompletableFuture[]::new));
        }
    }

    /** Returns a future that completes when the current backlog is gone. */
    CompletableFuture<Void> done() {
        return done;
    }
}
