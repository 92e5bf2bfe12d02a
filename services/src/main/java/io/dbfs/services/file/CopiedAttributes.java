package io.dbfs.services.file;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeType;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.ServiceUser;
import java.util.Optional;

/** The mode and owner that a copy takes from its source or from the file that it replaces. */
public record CopiedAttributes(int mode, int uid, int gid) {
    private static final int ACCESS_BITS = 0777;

    /** Returns what an overwritten file keeps. As with write(2), only root keeps the set-id bits. */
    static CopiedAttributes ofReplaced(ServiceUser user, Attributes replaced) {
        return new CopiedAttributes(
                user.isRoot() ? replaced.mode() : replaced.mode() & ~06000, replaced.uid(), replaced.gid());
    }

    /** Applies them as {@code cp -p} does: the owner and group as far as the user may, and the special bits only with both. */
    Attributes applyTo(FileSystem fileSystem, ServiceUser user, Attributes file) {
        Permissions.requireOwner(user, file);
        int newUid = user.isRoot() ? uid : file.uid();
        int newGid = user.isRoot() || user.groups().contains(gid) ? gid : file.gid();
        Attributes owned = file;
        if (newUid != file.uid() || newGid != file.gid()) {
            owned = fileSystem.setAttributes(
                    Caller.ROOT,
                    file.inode(),
                    Optional.empty(),
                    AttributeChange.NONE.withUid(newUid).withGid(newGid));
        }
        boolean sameOwner = newUid == uid
                && newGid == gid
                && (user.isRoot() || user.groups().contains(gid));
        int newMode = sameOwner ? mode : mode & ACCESS_BITS;
        return file.type() == InodeType.SYMLINK || owned.mode() == newMode
                ? owned
                : fileSystem.setAttributes(
                        Caller.ROOT, file.inode(), Optional.empty(), AttributeChange.NONE.withMode(newMode));
    }
}
