package io.dbfs.rpc.bulk;

import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.proto.DescriptorSocket;
import java.nio.ByteBuffer;

/**
 * Short-circuit local reads: this process reads chunks of nodes on its own host directly from the nodes' files, which takes a
 * third of the CPU time of a read through the node. Thread-safe.
 */
public interface ShortCircuit {
    /**
     * Fills {@code target} with verified bytes of a chunk. Blocks for a bounded time.
     *
     * @param address host:port of the node's API
     * @return false if the chunk must be read through the node; the target's content is then undefined, and its position
     *     unchanged
     */
    boolean read(NodeId node, String address, ChunkId chunk, int offset, ByteBuffer target);

    /** Whether the node at this address, which is on this host, should report the socket where it passes descriptors. */
    boolean isSocketWanted(String address);

    /** The socket that the node reported. */
    void learned(String address, DescriptorSocket socket);
}
