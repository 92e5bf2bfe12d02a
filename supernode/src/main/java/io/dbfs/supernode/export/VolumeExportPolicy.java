package io.dbfs.supernode.export;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.VolumeExportName;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.ExportRules;
import io.dbfs.supernode.authority.RequestChecks;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets the storage driver manage the exports of volumes with a mount's certificate. The name of such an export determines its directory
 * and its rules, so removing it and creating it again cannot widen anybody's access.
 */
final class VolumeExportPolicy {
    /** Leaves room for administrators' exports. Checked before the command is proposed, so concurrent requests can exceed it. */
    private static final int VOLUME_EXPORTS_MAX = 900;

    private VolumeExportPolicy() {}

    /** Fails with EACCES unless the caller may create and remove the export of this name. */
    static void requireRight(@Nullable PeerIdentity caller, String name) {
        boolean allowed = caller != null
                && (caller.role().administers() || (!caller.isLimited() && VolumeExportName.matches(name)));
        if (!allowed) {
            throw new FsException(Errno.EACCES, "only an administrator may create or remove the export " + name);
        }
    }

    /** Checks a request for a volume's export. Applies to administrators too: a mount could remove their rules. */
    static void requireValid(CreateExportRequest request, InodeId directory, Set<String> existing) {
        String name = request.getName();
        RequestChecks.require(
                name.equals(VolumeExportName.of(directory))
                        && request.getRules().equals(ExportRules.getDefaultInstance()),
                "name: " + name,
                "another name; csi-INODE is reserved for an export of that inode without rules");
        long count = existing.stream().filter(VolumeExportName::matches).count();
        if (count >= VOLUME_EXPORTS_MAX && !existing.contains(name)) {
            throw new FsException(
                    Errno.EUSERS, count + " exports of volumes (expected: fewer than " + VOLUME_EXPORTS_MAX + ")");
        }
    }
}
