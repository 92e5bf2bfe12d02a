package io.dbfs.client.model;

import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.rpc.capability.SignedCapability;
import java.util.List;

/**
 * A chunk that all nodes of its chain have stored.
 *
 * @param length in bytes
 * @param replicas in chain order
 * @param capability as in {@link ChunkPlacement}
 */
public record StoredChunk(ChunkId chunk, int length, List<NodeId> replicas, SignedCapability capability) {
    public StoredChunk {
        replicas = List.copyOf(replicas);
    }
}
