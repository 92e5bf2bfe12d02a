package io.dbfs.services.path;

import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;

/**
 * The inode numbers that clients see in snapshots. The filesystem's own differ between gateways, which would break downloads that continue
 * at another one. A client's number is the live number with a marker, so it does not say which snapshot is meant and cannot be resolved.
 */
public final class SnapshotInodeNumbers {
    private static final long MARKER = InodeId.FIRST_IN_SNAPSHOTS;

    /** Used until the upgrade is finalized, because clients can still move to a gateway that knows no other marker. */
    private static final long MARKER_OF_RELEASE_0_3 = 1L << 62;

    private SnapshotInodeNumbers() {}

    static boolean contains(long number) {
        return number >= MARKER;
    }

    /** Whether an inode of the filesystem is in a snapshot, or lists snapshots. Its own numbers have the same marker. */
    public static boolean isInSnapshot(InodeId inode) {
        return contains(inode.value());
    }

    /** Returns attributes for a client. Those of live inodes are unchanged. */
    public static Attributes forClient(FileSystem fileSystem, Attributes found) {
        if (!isInSnapshot(found.inode())) {
            return found;
        }
        long marker = fileSystem.snapshots().usesSmallNumbers() ? MARKER : MARKER_OF_RELEASE_0_3;
        return new Attributes(
                new InodeId(
                        marker | fileSystem.snapshots().original(found.inode()).value()),
                found.type(),
                found.mode(),
                found.uid(),
                found.gid(),
                found.linkCount(),
                found.device(),
                found.sizeBytes(),
                found.allocatedBytes(),
                found.atimeNanos(),
                found.mtimeNanos(),
                found.ctimeNanos(),
                found.birthNanos());
    }
}
