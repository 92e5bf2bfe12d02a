package io.dbfs.client.operations;

import io.dbfs.client.inode.OpenFile;
import io.dbfs.client.inode.OpenFlags;
import io.dbfs.client.model.Identity;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeFlags;

/** The reasons for which open(2) refuses a file that the caller has permission to use. */
final class OpenChecks {
    private static final int OWNER_SHIFT = 6;

    private OpenChecks() {}

    /**
     * The kernel treats the result of a create as a new file of the caller and does not check permissions. If the name existed
     * and the permissions could differ, ESTALE makes the kernel look the name up again and open it normally.
     */
    static void requireOwner(Caller caller, Identity existing, OpenFlags flags) {
        if (existing.uid() != caller.uid() || !flags.areAllowedBy(existing.mode() >> OWNER_SHIFT)) {
            throw new FsException(Errno.ESTALE, existing.inode() + " was created by another user in the meantime");
        }
    }

    /** Checks the flags of the file. Truncation is checked by its cluster. */
    static void requireAllowed(OpenFile file, OpenFlags flags) {
        if (flags.writes()) {
            InodeFlags protection = file.contents().flags();
            if (flags.appends()) {
                protection.requireMutable();
            } else {
                protection.requireNone();
            }
        }
    }

    static void requireRegular(Identity identity) {
        if (identity.isDirectory()) {
            throw new FsException(Errno.EISDIR);
        }
        if (!identity.isRegular()) {
            throw new FsException(Errno.EINVAL, "open of a " + identity.type());
        }
    }
}
