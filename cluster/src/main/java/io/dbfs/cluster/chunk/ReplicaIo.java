package io.dbfs.cluster.chunk;

import com.google.protobuf.ByteString;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Placement;

/** Access to the chunks of a cluster's nodes. Methods block for a bounded time, and fail with an FsException. Thread-safe. */
public interface ReplicaIo {
    /** Reads verified bytes of one replica. */
    ByteString read(ChunkId chunk, int offset, int length, NodeAddress node);

    /** Writes a chunk durably along its chain and returns it as stored. */
    ChunkInfo write(Placement placement, byte[] bytes);
}
