package io.dbfs.cluster.chunk;

import java.nio.ByteBuffer;

/**
 * A shard that is being written. Closing it before {@link #seal} discards it. Methods block for a bounded time, and fail with an
 * FsException, after which the upload can only be closed. Not thread-safe.
 */
public interface ShardUpload extends AutoCloseable {
    /** Adds at most one frame of whole blocks with their checksums, or the label. The buffer's position does not change. */
    void append(ByteBuffer bytes, int[] checksums);

    /** Completes the shard, without waiting for the disk. */
    void seal();

    void awaitDurable();

    @Override
    void close();
}
