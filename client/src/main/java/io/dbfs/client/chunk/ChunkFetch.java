package io.dbfs.client.chunk;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The future of a chunk read. It can name the nodes that it waits for, and so can the futures derived from it. */
final class ChunkFetch<T> extends CompletableFuture<T> {
    private final Supplier<String> nodes;

    /** @param nodes returns the nodes with an outstanding request; may be called on any thread */
    ChunkFetch(Supplier<String> nodes) {
        this.nodes = nodes;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new ChunkFetch<>(nodes);
    }

    @Override
    public String toString() {
        return nodes.get();
    }
}
