package io.dbfs.cluster.erasure;

import io.dbfs.cluster.chunk.ShardUpload;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.NodeAddress;
import java.nio.ByteBuffer;

/** Access to the files on a cluster's nodes. Methods block for a bounded time, and fail with an FsException. Thread-safe. */
public interface ShardIo {
    /** Fills a buffer with verified bytes of a shard or a chunk. Fails with ENOENT if it is missing, and with EIO if it is damaged. */
    void read(NodeAddress node, ChunkId file, int offset, ByteBuffer target);

    /** Whether a read from this node has recently got no response. */
    boolean isSuspect(NodeAddress node);

    /** Whether a node is in this process, so that its files are accessed without network traffic. */
    boolean isLocal(NodeAddress node);

    ShardUpload upload(NodeAddress node, ChunkId shard, int bytesMax);
}
