package io.dbfs.client.chunk;

import io.dbfs.client.model.StoredChunk;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * A chunk that is streamed to its chain while it is being filled. Used by one thread at a time. The future may complete on a
 * network thread, so dependent stages must not block.
 */
public interface ChunkUpload {
    /**
     * Sends the next bytes of the chunk. Blocks for a bounded time while the chain does not keep up.
     *
     * @param slice a multiple of 64 KiB except for the chunk's last one. Its bytes must not change until {@link #seal}'s future
     *     has completed or {@link #cancel} has returned. Its position is not moved
     * @throws ChunkUploadException when the chain failed; the upload is unusable then
     */
    void append(ByteBuffer slice);

    /** Bytes sent so far. */
    int length();

    /**
     * Ends the chunk. Returns at once.
     *
     * @param sync whether every replica must be durable before the reply
     * @return completes when every node of the chain has stored the chunk, or exceptionally with a {@link ChunkUploadException}
     *     when the chain failed, within a bounded time
     */
    CompletableFuture<StoredChunk> seal(boolean sync);

    /** Aborts the upload; the nodes delete the partial chunk. No effect once the upload has ended. */
    void cancel();
}
