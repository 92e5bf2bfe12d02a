package io.dbfs.services.path;

import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.fs.FileSystem;

/** Applies {@link AccessRules} to the users of the services and the inodes of a filesystem. Thread-safe. */
public final class Permissions {
    public static final int READ = AccessRules.READ;
    public static final int WRITE = AccessRules.WRITE;
    public static final int EXECUTE = AccessRules.EXECUTE;

    private final FileSystem fileSystem;

    public Permissions(FileSystem fileSystem) {
        this.fileSystem = fileSystem;
    }

    /** Returns an inode as the rules see it. */
    public InodeAccess of(Attributes inode) {
        return InodeAccess.of(fileSystem, inode);
    }

    /** Fails with EROFS for an inode in a snapshot. As in Linux, this comes before the permissions to change it. */
    public void requireLive(Attributes inode) {
        if (SnapshotInodeNumbers.isInSnapshot(inode.inode())) {
            throw new FsException(Errno.EROFS, "snapshots are read-only; restore the file, or copy it, to change it");
        }
    }

    /** See {@link AccessRules#require}. */
    public void require(ServiceUser user, Attributes inode, int wanted) {
        if ((wanted & WRITE) != 0) {
            requireLive(inode);
        }
        AccessRules.require(user.fileUser(), of(inode), wanted);
    }

    /** See {@link AccessRules#allows}. */
    public boolean allows(ServiceUser user, Attributes inode, int wanted) {
        return AccessRules.allows(user.fileUser(), of(inode), wanted);
    }

    /** See {@link AccessRules#requireCreate}. */
    public void requireCreate(ServiceUser user, Attributes directory) {
        requireLive(directory);
        AccessRules.requireCreate(user.fileUser(), of(directory));
    }

    /** See {@link AccessRules#requireRemove}. */
    public void requireRemovable(ServiceUser user, Attributes directory, Attributes entry) {
        requireLive(entry);
        AccessRules.requireRemove(user.fileUser(), of(directory), of(entry));
    }
}
