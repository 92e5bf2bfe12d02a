package io.dbfs.cluster.chunk;

import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The chunks that a node serves without having a replica, because they are erasure-coded. Thread-safe. */
public interface ShardedChunks {
    /** Returns false if the cluster is known to have no shards. Does not block. */
    boolean mayExist();

    /**
     * Fills a direct buffer with a range of a chunk, and leaves its position unchanged. Blocks.
     *
     * @throws FsException ENOENT if the chunk is not encoded, EIO if it is lost, or EAGAIN if a later attempt may succeed
     */
    void read(ChunkId chunk, int offset, ByteBuffer target);

    /** Returns those of the chunks that are not durable as shards. Does not block. */
    CompletableFuture<List<ChunkId>> withoutDurable(List<ChunkId> chunks);
}
