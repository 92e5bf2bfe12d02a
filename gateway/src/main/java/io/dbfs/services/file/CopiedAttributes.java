package io.dbfs.services.file;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.AccessRules;
import io.dbfs.services.path.ServiceUser;
import java.util.Optional;

/** The mode and owner that a copy takes from its source or from the file that it replaces. */
public record CopiedAttributes(int mode, int uid, int gid) {
    private static final int ACCESS_BITS = 0777;

    /** Applies them as {@code cp -p} does: the owner and group as far as the user may, and the special bits only with both. */
    Attributes applyTo(FileStore files, ServiceUser user, Attributes file, Optional<Attributes> replaced) {
        AccessRules.requireOwner(user.fileUser(), files.permissions().of(file));
        boolean member = user.fileUser().actsAsMember(gid);
        int newUid = user.isRoot() ? uid : file.uid();
        int newGid = member ? gid : file.gid();
        Attributes owned = file;
        if (newUid != file.uid() || newGid != file.gid()) {
            owned = files.fileSystem()
                    .quotas()
                    .changeOwners(
                            file,
                            newUid,
                            newGid,
                            replaced,
                            () -> files.setAttributes(
                                    user,
                                    file,
                                    AttributeChange.NONE.withUid(newUid).withGid(newGid)));
        }
        int newMode = newUid == uid && member ? mode : mode & ACCESS_BITS;
        return file.type() == InodeType.SYMLINK || owned.mode() == newMode
                ? owned
                : files.setAttributes(user, owned, AttributeChange.NONE.withMode(newMode));
    }
}
