package io.dbfs.client.model;

import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;

/**
 * Attributes of a file's contents, kept by its cluster. Times are nanoseconds since the epoch.
 *
 * <p>Flat, for the same reason as {@link Identity}.
 *
 * @param exists false: the file was never written, so the cluster has no record of it. Then it is empty, and its times are the
 *     inode's
 * @param version incremented by every change of the contents; 0 while the file does not exist here
 * @param stamp see {@link io.dbfs.common.ContentsStamps}
 * @param allocatedBytes bytes that are not holes
 * @param unsyncedVersion the newest version with chunks that may not be durable; 0: all are durable
 * @param flags the cluster's copy of the inode's flags; changes of the contents that they forbid fail with EPERM
 */
public record ContentsAttributes(
        InodeId inode,
        boolean exists,
        long sizeBytes,
        long version,
        long stamp,
        long atimeNanos,
        long mtimeNanos,
        long ctimeNanos,
        long allocatedBytes,
        long unsyncedVersion,
        InodeFlags flags) {
    public ContentsAttributes {
        if (sizeBytes < 0) {
            throw new IllegalArgumentException("size of " + inode + ": " + sizeBytes + " (expected: >= 0)");
        }
        if (allocatedBytes < 0) {
            throw new IllegalArgumentException(
                    "allocated bytes of " + inode + ": " + allocatedBytes + " (expected: >= 0)");
        }
    }

    /** Returns the attributes of a file that was never written, or of an inode that is not a regular file. */
    public static ContentsAttributes none(InodeId inode) {
        return new ContentsAttributes(inode, /* exists= */ false, 0, 0, 0, 0, 0, 0, 0, 0, InodeFlags.NONE);
    }

    public ContentsAttributes withSizeBytes(long newSizeBytes) {
        return new ContentsAttributes(
                inode,
                exists,
                newSizeBytes,
                version,
                stamp,
                atimeNanos,
                mtimeNanos,
                ctimeNanos,
                allocatedBytes,
                unsyncedVersion,
                flags);
    }
}
