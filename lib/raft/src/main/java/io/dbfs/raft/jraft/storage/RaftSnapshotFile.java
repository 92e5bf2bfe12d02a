package io.dbfs.raft.jraft.storage;

import java.util.Optional;

/**
 * A file of the leader's Raft snapshot.
 *
 * @param name its path within the snapshot
 * @param checksum empty if an earlier release took the snapshot; such a file is neither resumed nor reused
 */
record RaftSnapshotFile(String name, Optional<FileChecksum> checksum) {
    /** Its length, or 0 if that is unknown. */
    long bytes() {
        return checksum.map(FileChecksum::bytes).orElse(0L);
    }
}
