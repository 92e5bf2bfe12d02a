package io.dbfs.common.fs;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;

/**
 * Invalidates the kernel's caches of a mount after remote changes. Thread-safe. Unless stated otherwise, must not be called
 * within a call of {@link FileSystem}: the kernel may hold the inode's lock until that call is answered.
 */
public interface KernelCache {
    /**
     * Drops an inode's attributes. Does not block and may be called anywhere. An inode that the kernel has not cached is no
     * error.
     */
    void invalidateAttributes(InodeId inode);

    /** As {@link #invalidateAttributes}, after a change of the mode, the owner or the ACL. */
    void invalidatePermissions(InodeId inode);

    /**
     * Drops an inode's attributes and its pages from {@code offset} (at least 0) on; {@code lengthBytes} 0 means to the end.
     * Waits for pages that are being read or written. An inode that the kernel has not cached is no error.
     */
    void invalidateInode(InodeId inode, long offset, long lengthBytes);

    /** Follows the reply to the request that the calling thread is serving. May be called anywhere. */
    ReplyReceipt currentReply();

    /** Whether a file opened for direct I/O ({@link FileSystem.Opened#directIo}) supports shared mappings. */
    boolean mapsDirectFiles();

    /**
     * Makes the kernel look a name up again before its next use, which is the only way to propagate a new owner everywhere. Waits
     * while the directory is being changed. Kernels before Linux 6.2 revalidate within a second anyway.
     */
    void expireEntry(InodeId parent, Name name);

    /** Drops a name's positive or negative entry. Only for a name that has changed, because the kernel also detaches the mounts
     * below it and treats programs that were started from it as deleted. Waits while the directory is being changed. */
    void invalidateEntry(InodeId parent, Name name);
}
