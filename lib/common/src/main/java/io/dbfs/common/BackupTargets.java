package io.dbfs.common;

import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.RepositorySecrets;
import java.time.Duration;
import java.util.List;

/** The rules for the targets of content backups on which the supernode and the commands agree. */
public final class BackupTargets {
    /** A run ends if it does not renew its lease for this long. */
    public static final Duration LEASE = Duration.ofMinutes(1);

    /** The leader extends the lifetime of a run's snapshot, and deletes it with the run. It expires only if it was taken too late. */
    public static final Duration SNAPSHOT_LIFETIME = Duration.ofHours(1);

    /** Every status contains all targets, so their number and size are bounded. */
    public static final int TARGETS_MAX = 32;

    private static final int TARGET_BYTES_MAX = 16 << 10;

    private BackupTargets() {}

    /** Fails with EINVAL if a target is too large. */
    public static void requireSize(BackupTarget target, RepositorySecrets secrets) {
        int bytes = target.getSerializedSize() + secrets.getSerializedSize();
        if (bytes > TARGET_BYTES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "paths, exclusions and secrets: " + bytes + " bytes (expected: at most " + TARGET_BYTES_MAX + ")");
        }
    }

    public static FsException unknown(String name) {
        return new FsException(Errno.ENOENT, "no backup target is named " + name + "; see: dbfs backup target list");
    }

    /** Fails with EEXIST or ENOSPC unless a target with this name can be added to the existing ones. */
    public static void requireRoom(List<BackupTargetStatus> existing, String name) {
        if (existing.stream().anyMatch(other -> other.getTarget().getName().equals(name))) {
            throw new FsException(
                    Errno.EEXIST, "backup target " + name + " already exists; change it with: dbfs backup target set");
        }
        if (existing.size() >= TARGETS_MAX) {
            throw new FsException(
                    Errno.ENOSPC, "the limit of " + TARGETS_MAX + " backup targets is reached; remove one first");
        }
    }
}
