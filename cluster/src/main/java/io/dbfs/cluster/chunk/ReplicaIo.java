package io.dbfs.cluster.chunk;

import com.google.protobuf.ByteString;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Placement;
import java.util.List;

/** Access to the chunks of a cluster's nodes. Methods block for a bounded time, and fail with an FsException. Thread-safe. */
public interface ReplicaIo {
    /** Reads verified bytes of one replica. */
    ByteString read(ChunkId chunk, int offset, int length, NodeAddress node);

    /** Writes a chunk durably along its chain and returns it as stored. */
    ChunkInfo write(Placement placement, byte[] bytes);

    /**
     * Reads a part of a chunk from the first replica that returns it.
     *
     * @throws FsException if no replica does
     */
    default ByteString read(ChunkInfo chunk, int offset, int length, List<NodeAddress> nodes) {
        FsException failure =
                new FsException(Errno.EIO, "chunk " + new ChunkId(chunk.getId()) + ": no replica is known");
        for (NodeAddress node : nodes) {
            if (chunk.getReplicasList().contains(node.getNodeId())) {
                try {
                    return read(new ChunkId(chunk.getId()), offset, length, node);
                } catch (FsException e) {
                    failure = e;
                }
            }
        }
        throw failure;
    }
}
