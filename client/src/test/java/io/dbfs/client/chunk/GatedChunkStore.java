package io.dbfs.client.chunk;

import io.dbfs.cluster.chunk.store.ChunkEntry;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.chunk.store.ChunkUsage;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.common.ChunkId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A store whose reads hang until it is opened. */
final class GatedChunkStore implements ChunkStore {
    private final ChunkStore store;
    private final CountDownLatch gate = new CountDownLatch(1);
    private final Runnable beforeRead;
    private volatile boolean holdsWrites;

    GatedChunkStore(ChunkStore store) {
        this.store = store;
        this.beforeRead = this::awaitGate;
    }

    /** With another reason for reads to wait. */
    GatedChunkStore(ChunkStore store, Runnable beforeRead) {
        this.store = store;
        this.beforeRead = beforeRead;
    }

    /** From now on writes hang as well. */
    void holdWrites() {
        holdsWrites = true;
    }

    void open() {
        gate.countDown();
    }

    @Override
    public int read(ChunkId id, int offset, ByteBuffer target) {
        beforeRead.run();
        return store.read(id, offset, target);
    }

    @Override
    public int[] readWithChecksums(ChunkId id, int offset, ByteBuffer target) {
        beforeRead.run();
        return store.readWithChecksums(id, offset, target);
    }

    private void awaitGate() {
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public WritableChunk create(ChunkId id, int bytesMax) {
        if (holdsWrites) {
            awaitGate();
        }
        return store.create(id, bytesMax);
    }

    @Override
    public WritableChunk replace(ChunkId id, int bytesMax) {
        return store.replace(id, bytesMax);
    }

    @Override
    public int length(ChunkId id) {
        return store.length(id);
    }

    @Override
    public CompletableFuture<Void> sync(Collection<ChunkId> ids, Consumer<ChunkId> torn) {
        return store.sync(ids, torn);
    }

    @Override
    public boolean delete(ChunkId id) {
        return store.delete(id);
    }

    @Override
    public void scan(Consumer<ChunkEntry> visitor) {
        store.scan(visitor);
    }

    @Override
    public List<ChunkEntry> following(ChunkId after) {
        return store.following(after);
    }

    @Override
    public int verify(ChunkId id, IntConsumer pace) {
        return store.verify(id, pace);
    }

    @Override
    public Duration syncTime() {
        return store.syncTime();
    }

    @Override
    public ChunkUsage usage() {
        return store.usage();
    }

    @Override
    public void close() {
        open();
        store.close();
    }
}
