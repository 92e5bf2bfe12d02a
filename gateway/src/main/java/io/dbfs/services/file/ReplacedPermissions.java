package io.dbfs.services.file;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.common.access.SetIdRules;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.services.path.PathWalker.Place;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.util.Optional;

/** The mode, owner and ACL that an upload takes over from the file that it replaces. */
record ReplacedPermissions(Attributes replaced, Optional<PosixAcl> acl) {
    private static final int ATTEMPTS_MAX = 16;

    /** Reads the permissions of the regular file at a place, if there is one. */
    static Optional<ReplacedPermissions> at(FileStore files, Place place) {
        Optional<Attributes> entry = place.entry();
        try (References references = new References(files.fileSystem())) {
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                try {
                    return entry.filter(file -> file.type() == InodeType.REGULAR)
                            .map(file -> new ReplacedPermissions(
                                    file, files.permissions().of(file).acl().get()));
                } catch (FsException e) {
                    if (e.errno() != Errno.ENOENT) {
                        throw e;
                    }
                    // The file was deleted or replaced before its ACL could be read.
                    entry = files.paths().lookup(place.directory().inode(), place.requireName(), references);
                }
            }
        }
        throw new FsException(Errno.EAGAIN, "other clients keep replacing the destination; try again");
    }

    /**
     * Applies them as far as the user may.
     *
     * @param keepsSetId whether to keep the set-ID bits that write(2) would have left
     */
    void applyTo(FileStore files, ServiceUser user, InodeId inode, boolean keepsSetId) {
        FileSystem fileSystem = files.fileSystem();
        Attributes file = fileSystem.getAttributes(Caller.ROOT, inode, Optional.empty());
        int mode = keepsSetId
                ? SetIdRules.afterWrite(user.fileUser(), files.permissions().of(replaced))
                : replaced.mode() & ~(SetIdRules.SET_USER_ID | SetIdRules.SET_GROUP_ID);
        Optional<PosixAcl> kept = acl;
        if (file.gid() != replaced.gid() && !user.fileUser().actsAsMember(replaced.gid())) {
            kept = acl.map(PosixAcl::forAnotherGroup);
            mode = kept.map(PosixAcl::permissions).orElse(AccessRules.modeForAnotherGroup(mode));
        }
        byte[] name = XattrRules.ACCESS_ACL.toByteArray();
        if (kept.isPresent()) {
            fileSystem.setXattr(
                    Caller.ROOT, inode, name, kept.get().toBytes().toByteArray(), XattrMode.CREATE_OR_REPLACE);
            file = fileSystem.getAttributes(Caller.ROOT, inode, Optional.empty());
        } else if (files.permissions().of(file).acl().get().isPresent()) {
            // The new file has inherited the default ACL of its directory.
            fileSystem.removeXattr(Caller.ROOT, inode, name);
        }
        new CopiedAttributes(mode, replaced.uid(), replaced.gid()).applyTo(files, user, file, Optional.of(replaced));
    }
}
