package io.dbfs.cluster.chunk;

import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.cluster.chunk.store.WritableChunk;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.rpc.bulk.BlockChecksums;
import io.dbfs.rpc.bulk.ChunkRead;
import io.dbfs.rpc.wire.WirePool;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches chunks from other nodes into this node's store, for repair. Thread-safe. */
public final class ChunkCopier {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkCopier.class);
    private static final int PIECE_BYTES = 1024 * 1024;

    private final ChunkStore store;
    private final WirePool pool;
    private final Duration pieceTimeout;

    /**
     * A node with a replica of the chunk.
     *
     * @param address host:port of its API
     */
    public record Source(NodeId node, String address) {}

    /** {@code pieceTimeout}: timeout for reading one MiB from a source. */
    public ChunkCopier(ChunkStore store, WirePool pool, Duration pieceTimeout) {
        this.store = store;
        this.pool = pool;
        this.pieceTimeout = pieceTimeout;
    }

    /**
     * Copies a chunk to this node, verified and durable, assembled from the intact blocks of all sources. A damaged local replica
     * is replaced once the new one is complete; an intact one is kept. Blocks; the time is bounded for each MiB and source.
     *
     * @throws FsException EEXIST if the chunk is being written here; ENOSPC; EIO or ENOENT if no source has one of the blocks;
     *     otherwise the last source's failure
     */
    public void copy(ChunkId id, int length, List<Source> sources) {
        if (sources.isEmpty()) {
            throw new FsException(Errno.ENOENT, "copy of chunk " + id + ": no source");
        }
        if (isWholeHere(id, length)) {
            return;
        }
        ChunkAssembly assembly = new ChunkAssembly(
                id,
                sources,
                (source, chunk, offset, target) ->
                        new ChunkRead(pool, source.node(), source.address(), pieceTimeout).read(chunk, offset, target));
        try (WritableChunk chunk = store.replace(id, length)) {
            ByteBuffer piece = ByteBuffer.allocateDirect(Math.min(PIECE_BYTES, Math.max(1, length)));
            while (chunk.length() < length) {
                piece.clear().limit(Math.min(piece.capacity(), length - chunk.length()));
                assembly.read(chunk.length(), piece);
                chunk.append(piece, BlockChecksums.of(piece));
            }
            chunk.seal();
        }
        await(store.sync(List.of(id)));
    }

    private boolean isWholeHere(ChunkId id, int length) {
        try {
            return store.verify(id, bytes -> {}) == length;
        } catch (FsException missingOrDamaged) {
            LOG.debug("copying chunk {} to this node: {}", id, missingOrDamaged.getMessage());
            return false;
        }
    }

    private static void await(CompletableFuture<Void> future) {
        try {
            future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof FsException known
                    ? known
                    : new FsException(Errno.EIO, String.valueOf(e.getCause()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "copy was interrupted", e);
        }
    }
}
