package io.dbfs.client.snapshot;

import io.dbfs.client.snapshot.SnapshotNodes.Node;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;

/** Translates between the inodes in snapshots and the numbers under which a filesystem presents them. Thread-safe. */
interface SnapshotNumbering {
    /** Whether a number belongs to a snapshot rather than to a live inode. */
    boolean contains(InodeId id);

    InodeId id(Node node);

    /** Returns what a number stands for; ESTALE if that was forgotten. */
    Node node(InodeId id);

    /** Returns the parent of the directory through which a snapshot was entered. */
    InodeId above(InodeId entered);

    /** Fails with EROFS for an inode in a snapshot. */
    default void requireLive(InodeId inode) {
        if (contains(inode)) {
            throw new FsException(Errno.EROFS, "snapshots are read-only");
        }
    }
}
