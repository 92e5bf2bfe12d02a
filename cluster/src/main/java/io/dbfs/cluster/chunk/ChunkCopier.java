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

/** Fetches chunks from other nodes into this node's store, for repair. Thread-safe. */
public final class ChunkCopier {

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
     * Copies a chunk to this node, verified and durable, assembled from the intact blocks of all sources. A local file is kept if
     * it has the checksum of the record, and is otherwise replaced once the new one is complete. Blocks; the time is bounded for each MiB
     * and source.
     *
     * @param checksum the CRC32C in the chunk's record, or 0 if it has none
     * @throws FsException EEXIST if the chunk is being written here; ENOSPC; EIO or ENOENT if no source has one of the blocks;
     *     otherwise the last source's failure
     */
    public void copy(ChunkId id, int length, int checksum, List<Source> sources) {
        if (sources.isEmpty()) {
            throw new FsException(Errno.ENOENT, "copy of chunk " + id + ": no source");
        }
        if (checksum == 0) {
            copy(id, length, sources);
        } else if (!ReplicaMatch.isStored(store, id, length, checksum)) {
            fetch(id, length, checksum, sources);
        }
    }

    /** Copies a chunk whose record has no checksum. A local file of the right length is only used if the sources lack the chunk. */
    void copy(ChunkId id, int length, List<Source> sources) {
        try {
            fetch(id, length, 0, sources);
        } catch (FsException failure) {
            if (failure.errno() != Errno.ENOENT || !ReplicaMatch.isStored(store, id, length, 0)) {
                throw failure;
            }
        }
    }

    private void fetch(ChunkId id, int length, int checksum, List<Source> sources) {
        ChunkAssembly assembly = new ChunkAssembly(
                id,
                sources,
                (source, chunk, offset, target) ->
                        new ChunkRead(pool, source.node(), source.address(), pieceTimeout).read(chunk, offset, target));
        try (WritableChunk chunk = store.replace(id, length)) {
            ByteBuffer piece = ByteBuffer.allocateDirect(Math.min(PIECE_BYTES, Math.max(1, length)));
            int copied = 0;
            while (chunk.length() < length) {
                piece.clear().limit(Math.min(piece.capacity(), length - chunk.length()));
                assembly.read(chunk.length(), piece);
                int[] blocks = BlockChecksums.of(piece);
                copied = BlockChecksums.extend(copied, blocks, piece.remaining());
                chunk.append(piece, blocks);
            }
            if (checksum != 0 && copied != checksum) {
                throw new FsException(
                        Errno.EIO, "chunk " + id + ": the data of its replicas does not match its record");
            }
            chunk.seal();
        }
        await(store.sync(List.of(id)));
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
