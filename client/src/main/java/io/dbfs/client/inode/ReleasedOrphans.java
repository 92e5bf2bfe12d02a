package io.dbfs.client.inode;

import io.dbfs.common.InodeId;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The unlinked files that this mount has released. The supernode still serves them until the other mounts have done so too, but no longer
 * keeps them for this one. Bounded; thread-safe.
 */
final class ReleasedOrphans {
    /** Only recent ones matter: an open follows its lookup closely. */
    private static final int INODES_MAX = 10_000;

    private final Set<InodeId> inodes = new LinkedHashSet<>();

    /** Returns false if it was released before. */
    synchronized boolean add(InodeId inode) {
        boolean isNew = inodes.add(inode);
        if (inodes.size() > INODES_MAX) {
            inodes.remove(inodes.iterator().next());
        }
        return isNew;
    }

    synchronized void remove(InodeId inode) {
        inodes.remove(inode);
    }

    synchronized boolean contains(InodeId inode) {
        return inodes.contains(inode);
    }
}
