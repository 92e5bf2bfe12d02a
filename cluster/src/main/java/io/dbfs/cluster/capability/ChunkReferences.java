package io.dbfs.cluster.capability;

import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;

/** Finds out which chunks a file has. Thread-safe, does not block. */
@FunctionalInterface
public interface ChunkReferences {
    /**
     * Whether a file refers to a chunk that holds no bytes of unrelated files.
     *
     * @throws io.dbfs.machine.NotLeaderException if this process does not lead, so that it may not know
     */
    boolean has(InodeId file, ChunkId chunk);
}
