package io.dbfs.services.file;

import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.AccessRules;
import io.dbfs.common.access.InodeAccess;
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
record ReplacedPermissions(InodeAccess replaced, Optional<PosixAcl> acl) {
    private static final int ATTEMPTS_MAX = 16;

    /** Reads the permissions of the regular file at a place, if there is one. */
    static Optional<ReplacedPermissions> at(FileStore files, Place place) {
        Optional<Attributes> entry = place.entry();
        try (References references = new References(files.fileSystem())) {
            for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
                try {
                    return entry.filter(file -> file.type() == InodeType.REGULAR)
                            .map(files.permissions()::of)
                            .map(file ->
                                    new ReplacedPermissions(file, file.acl().get()));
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

    /** Applies what write(2) would have left, as far as the user may set it. */
    void applyTo(FileStore files, ServiceUser user, InodeId inode) {
        FileSystem fileSystem = files.fileSystem();
        byte[] name = XattrRules.ACCESS_ACL.toByteArray();
        if (acl.isPresent()) {
            fileSystem.setXattr(
                    Caller.ROOT, inode, name, acl.get().toBytes().toByteArray(), XattrMode.CREATE_OR_REPLACE);
        }
        Attributes file = fileSystem.getAttributes(Caller.ROOT, inode, Optional.empty());
        if (acl.isEmpty() && files.permissions().of(file).acl().get().isPresent()) {
            // The new file has inherited the default ACL of its directory.
            fileSystem.removeXattr(Caller.ROOT, inode, name);
        }
        int mode = SetIdRules.afterWrite(user.fileUser(), replaced);
        boolean keepsGroup = file.gid() == replaced.gid() || user.fileUser().actsAsMember(replaced.gid());
        new CopiedAttributes(keepsGroup ? mode : AccessRules.modeForAnotherGroup(mode), replaced.uid(), replaced.gid())
                .applyTo(files, user, file);
    }
}
