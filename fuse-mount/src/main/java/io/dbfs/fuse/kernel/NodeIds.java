package io.dbfs.fuse.kernel;

import io.dbfs.common.InodeId;

/**
 * Maps the kernel's node ids to inodes. They are the same numbers, except that the mount's root has the id 1 (FUSE_ROOT_ID) whichever
 * directory it is. Immutable.
 *
 * @param root the directory that is mounted
 */
record NodeIds(InodeId root) {
    /** The root directory is mounted. */
    static final NodeIds SAME = new NodeIds(InodeId.ROOT);

    private static final long FUSE_ROOT_ID = 1;

    /** The inode of a node id. */
    InodeId inode(long node) {
        return node == FUSE_ROOT_ID ? root : new InodeId(node);
    }

    /** The node id of an inode. */
    long node(InodeId inode) {
        return isRoot(inode) ? FUSE_ROOT_ID : inode.value();
    }

    boolean isRoot(InodeId inode) {
        return inode.equals(root);
    }
}
