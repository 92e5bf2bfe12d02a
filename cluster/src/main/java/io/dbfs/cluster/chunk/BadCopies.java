package io.dbfs.cluster.chunk;

import io.dbfs.common.ChunkId;

/** Receives the copies of this node that have to be repaired, and reports them to the cluster's leader. Thread-safe. */
public interface BadCopies {
    /** A stored copy is damaged. */
    void damaged(ChunkId chunk);

    /** A copy that is recorded on this node is not stored. */
    void missing(ChunkId chunk);

    /** Number of copies that the leader has not acknowledged yet. */
    int unreported();
}
