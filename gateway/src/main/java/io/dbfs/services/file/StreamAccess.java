package io.dbfs.services.file;

import io.dbfs.common.Attributes;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.fs.OwnerIndex.Place;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.FinalLink;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.References;
import io.dbfs.services.path.ServiceUser;
import java.util.Set;

/**
 * A user's access to the file or directory that a download or listing has opened. The check follows the inode if it is moved, and ignores
 * whatever takes its place. Thread-safe.
 */
public final class StreamAccess {
    private final FileStore files;
    private final ServiceUser user;
    private final FilePath path;
    private final InodeId inode;

    /** @param path where the inode was opened */
    StreamAccess(FileStore files, ServiceUser user, FilePath path, InodeId inode) {
        this.files = files;
        this.user = user;
        this.path = path;
        this.inode = inode;
    }

    /** Fails with EACCES if the user could no longer open the inode. A deleted file remains readable, as with a descriptor. */
    public void require() {
        try (References references = new References(files.fileSystem())) {
            if (isAtPath(references)) {
                requireReadable(files.paths().find(user, path, FinalLink.FOLLOW, references));
                return;
            }
            for (Place place : files.fileSystem().owners().places(Set.of(inode))) {
                if (place.inode().inode().equals(inode)) {
                    files.paths().reach(user, place.parent(), path, references);
                    requireReadable(place.inode());
                }
            }
        }
    }

    private boolean isAtPath(References references) {
        try {
            return files.paths()
                    .find(ServiceUser.ROOT, path, FinalLink.FOLLOW, references)
                    .inode()
                    .equals(inode);
        } catch (FsException e) {
            return switch (e.errno()) {
                case ENOENT, ENOTDIR, ELOOP, EACCES -> false;
                default -> throw e;
            };
        }
    }

    private void requireReadable(Attributes found) {
        int search = found.type() == InodeType.DIRECTORY ? Permissions.EXECUTE : 0;
        files.permissions().require(user, found, Permissions.READ | search);
    }
}
