package io.dbfs.client.model;

import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An inode as stored by the supernode: all attributes of stat(2) except for the size and times of a regular file that
 * has been written, which its home cluster keeps ({@link ContentsAttributes}). Times are nanoseconds since the epoch.
 *
 * <p>The record is flat, like struct stat: mounts cache tens of thousands of these, and a nested record would cost each
 * another object.
 *
 * @param mode the twelve permission bits
 * @param linkCount 0: unlinked
 * @param device Linux dev_t of a device node, otherwise 0
 * @param sizeBytes of a symlink, the length of its target; of a directory, its number of entries
 * @param atimeNanos of a regular file, the initial one, valid until the first write
 * @param mtimeNanos as {@code atimeNanos}
 * @param ctimeNanos when the identity last changed; a regular file's ctime is the later of this and its contents'
 * @param ctimeSteps how often its ctime has gone back, because a clock was corrected
 * @param birthNanos creation time; 0 if unknown
 * @param homeCluster of a regular file, the cluster that owns its contents, otherwise null; see {@link #home}
 * @param hasCapability it has the xattr security.capability, which writes, truncation and changes of owner remove
 * @param flags changes that they forbid fail with EPERM
 * @param parent the directory that has one of its names; null if it has none, or if that is not recorded
 * @param policy how its contents are stored
 */
public record Identity(
        InodeId inode,
        InodeType type,
        int mode,
        int uid,
        int gid,
        int linkCount,
        long device,
        long sizeBytes,
        long atimeNanos,
        long mtimeNanos,
        long ctimeNanos,
        int ctimeSteps,
        long birthNanos,
        @Nullable ClusterId homeCluster,
        boolean hasXattrs,
        boolean hasCapability,
        InodeFlags flags,
        @Nullable InodeId parent,
        StoragePolicy policy) {
    private static final int PERMISSIONS = 07777;

    public Identity {
        if ((mode & ~PERMISSIONS) != 0) {
            throw new IllegalArgumentException(
                    "mode of " + inode + ": " + Integer.toOctalString(mode) + " (expected: <= 7777)");
        }
        if (linkCount < 0) {
            throw new IllegalArgumentException("link count of " + inode + ": " + linkCount + " (expected: >= 0)");
        }
        if (sizeBytes < 0) {
            throw new IllegalArgumentException("size of " + inode + ": " + sizeBytes + " (expected: >= 0)");
        }
        if (homeCluster != null && type != InodeType.REGULAR) {
            throw new IllegalArgumentException("home cluster of " + inode + ", a " + type + ": " + homeCluster);
        }
    }

    /**
     * Returns a negative number if this is an earlier version of the inode than the other, or 0 if their ctimes do not
     * determine the order.
     */
    public int compareAge(Identity other) {
        return ctimeSteps != other.ctimeSteps
                ? Integer.compareUnsigned(ctimeSteps, other.ctimeSteps)
                : Long.compare(ctimeNanos, other.ctimeNanos);
    }

    /** Whether another version of the inode differs in an attribute whose change updates the ctime. */
    public boolean differsFrom(Identity other) {
        return mode != other.mode
                || uid != other.uid
                || gid != other.gid
                || linkCount != other.linkCount
                || sizeBytes != other.sizeBytes
                || mtimeNanos != other.mtimeNanos
                || hasXattrs != other.hasXattrs
                || hasCapability != other.hasCapability
                || !flags.equals(other.flags)
                || !Objects.equals(parent, other.parent)
                || !policy.equals(other.policy);
    }

    public boolean isRegular() {
        return type == InodeType.REGULAR;
    }

    public boolean isDirectory() {
        return type == InodeType.DIRECTORY;
    }

    /** Whether a cluster stores contents for it. */
    public boolean hasContents() {
        return homeCluster != null;
    }

    /**
     * The cluster that owns its contents.
     *
     * @throws IllegalStateException unless {@link #hasContents}
     */
    public ClusterId home() {
        if (homeCluster == null) {
            throw new IllegalStateException(inode + ", a " + type + ", has no home cluster");
        }
        return homeCluster;
    }

    public Identity withLinkCount(int newLinkCount) {
        return new Identity(
                inode,
                type,
                mode,
                uid,
                gid,
                newLinkCount,
                device,
                sizeBytes,
                atimeNanos,
                mtimeNanos,
                ctimeNanos,
                ctimeSteps,
                birthNanos,
                homeCluster,
                hasXattrs,
                hasCapability,
                flags,
                parent,
                policy);
    }
}
