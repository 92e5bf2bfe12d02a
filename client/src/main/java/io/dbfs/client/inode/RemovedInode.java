package io.dbfs.client.inode;

import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.AttributeChange.TimeChange;

/**
 * A directory, pipe, socket or device without links. The supernode has deleted it, but POSIX lets programs keep using
 * it while it is open or is their working directory. This mount serves it from its last known attributes, and other
 * mounts cannot reach it.
 */
final class RemovedInode {
    private RemovedInode() {}

    /**
     * Returns whether the inode consists only of its attributes. That is false for regular files, whose contents are
     * kept while they are open.
     */
    static boolean hasOnlyAttributes(Identity last) {
        return !last.isRegular();
    }

    static Identity of(Identity last) {
        return last.withLinkCount(0);
    }

    /** Applies the change as the supernode would; {@code nowNanos} since the epoch. */
    static Identity changed(Identity last, NameCommand.SetIdentity change, long nowNanos) {
        return new Identity(
                last.inode(),
                last.type(),
                change.mode().orElse(last.mode()),
                change.uid().orElse(last.uid()),
                change.gid().orElse(last.gid()),
                0,
                last.device(),
                last.sizeBytes(),
                nanos(change.atime(), last.atimeNanos(), nowNanos),
                nanos(change.mtime(), last.mtimeNanos(), nowNanos),
                Math.max(nowNanos, last.ctimeNanos()),
                last.ctimeSteps(),
                last.birthNanos(),
                last.homeCluster(),
                last.hasXattrs(),
                last.hasCapability(),
                last.flags(),
                last.parent(),
                last.policy());
    }

    private static long nanos(TimeChange change, long lastNanos, long nowNanos) {
        return switch (change.kind()) {
            case KEEP -> lastNanos;
            case NOW -> nowNanos;
            case SET -> change.nanos();
        };
    }
}
