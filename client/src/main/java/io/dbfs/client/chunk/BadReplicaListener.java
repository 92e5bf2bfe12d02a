package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.common.NodeId;

/** Notified of missing or damaged replicas, so that they are repaired. Called on network threads: must not block. */
public interface BadReplicaListener {
    /** {@code missing}: the node does not have the chunk; otherwise its replica is damaged. */
    void badReplica(ChunkPlacement chunk, NodeId node, boolean missing);
}
