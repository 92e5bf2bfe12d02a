package io.dbfs.client.operations;

import io.dbfs.client.coherence.KernelNotices;
import io.dbfs.client.contents.ContentsChange;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeFlags;
import io.dbfs.common.InodeId;

/**
 * lsattr(1) and chattr(1). The supernode keeps an inode's flags and enforces them for names and identity. The cluster of a
 * regular file keeps a copy and enforces it for contents, so that a mount with a stale cache cannot write either.
 *
 * <p>A file's flag is reported only if both have it. So whatever is reported as protected is protected, even after a crash
 * between the two updates or concurrent changes by two mounts. One of the servers may then refuse what the reported flags allow,
 * until the flags are set again. Thread-safe; blocks.
 */
public final class FlagOperations {
    private final NameOperations names;
    private final FileOperations files;
    private final AttributeService stats;
    private final KernelNotices kernel;

    public FlagOperations(NameOperations names, FileOperations files, AttributeService stats, KernelNotices kernel) {
        this.names = names;
        this.files = files;
        this.stats = stats;
        this.kernel = kernel;
    }

    public InodeFlags get(InodeId inode) {
        Identity identity = stats.identity(inode);
        if (identity.flags().equals(InodeFlags.NONE) || !identity.isRegular()) {
            return identity.flags();
        }
        return new InodeFlags(
                identity.flags().bits() & stats.contents(identity).flags().bits());
    }

    /** Commits local writes before the change. */
    public void set(Caller caller, InodeId inode, InodeFlags flags) {
        Identity identity = stats.oldIdentity(inode);
        if (identity.isRegular()) {
            files.with(identity, file -> file.writer().change(caller.intent(), ContentsChange.flags(identity, flags)));
        }
        names.execute(caller, NameCommand.SetIdentity.flags(inode, flags));
        // The ctime has changed, but the kernel does not expect this ioctl(2) to change attributes.
        kernel.identity(inode);
    }
}
