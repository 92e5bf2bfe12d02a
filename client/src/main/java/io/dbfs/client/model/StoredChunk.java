package io.dbfs.client.model;

import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import io.dbfs.common.security.SignedCapability;
import java.util.List;

/**
 * A chunk that all nodes of its chain have stored.
 *
 * @param length in bytes
 * @param replicas in the order in which the cluster should keep them
 * @param capability as in {@link ChunkPlacement}
 * @param checksum the CRC32C of its data, or 0 if it is unknown
 */
public record StoredChunk(ChunkId chunk, int length, List<NodeId> replicas, SignedCapability capability, int checksum) {
    public StoredChunk {
        replicas = List.copyOf(replicas);
    }

    /** A chunk whose checksum is unknown. */
    public StoredChunk(ChunkId chunk, int length, List<NodeId> replicas, SignedCapability capability) {
        this(chunk, length, replicas, capability, 0);
    }
}
