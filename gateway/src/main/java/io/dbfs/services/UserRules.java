package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.client.snapshot.CloneRules.Ownership;
import io.dbfs.common.Attributes;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeType;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.Permissions;
import io.dbfs.services.path.ServiceUser;
import java.util.function.Supplier;

/** The permissions that a restore needs, and what a user other than root cannot keep, as with {@code cp -a}. Thread-safe. */
final class UserRules {
    private static final int ACCESS_BITS = 0777;
    private static final ByteString USER_XATTRS = ByteString.copyFromUtf8("user.");

    private final FileSystem fileSystem;
    private final Permissions permissions;
    private final ServiceUser user;

    UserRules(FileSystem fileSystem, ServiceUser user) {
        this.fileSystem = fileSystem;
        this.permissions = new Permissions(fileSystem);
        this.user = user;
    }

    boolean mayList(Attributes directory) {
        return permissions.allows(user, directory, Permissions.READ | Permissions.EXECUTE);
    }

    /** Fails unless the user could copy an inode out of a snapshot. */
    void requireReadable(Supplier<FilePath> path, Attributes source) {
        boolean allowed = switch (source.type()) {
            case REGULAR -> permissions.allows(user, source, Permissions.READ);
            case DIRECTORY -> mayList(source);
            case SYMLINK, FIFO, SOCKET -> true;
            case BLOCK_DEVICE, CHARACTER_DEVICE -> user.isRoot();
        };
        if (!allowed) {
            throw new FsException(
                    Errno.EACCES,
                    path.get() + ": user " + Integer.toUnsignedString(user.uid())
                            + " has no permission to copy it from the snapshot; restore other paths one by one, or restore as root");
        }
    }

    /** Fails unless the user may add an entry to a live directory. */
    void requireWritable(FilePath path, Attributes directory) {
        try {
            permissions.requireCreate(user, directory);
            fileSystem.getFlags(directory.inode()).requireNone();
        } catch (FsException e) {
            throw new FsException(e.errno(), "cannot restore into " + path + ": " + e.explanation(), e);
        }
    }

    /** Fails unless the user may remove an entry of a live directory. */
    void requireRemovable(Supplier<FilePath> path, Attributes directory, Attributes entry) {
        try {
            permissions.requireRemovable(user, directory, entry);
            fileSystem.getFlags(entry.inode()).requireNone();
            if (entry.type() == InodeType.DIRECTORY) {
                permissions.require(user, entry, Permissions.READ | Permissions.EXECUTE);
            }
        } catch (FsException e) {
            throw new FsException(e.errno(), "cannot replace " + path.get() + ": " + e.explanation(), e);
        }
    }

    Ownership ownership(Attributes source) {
        int uid = user.isRoot() ? source.uid() : user.uid();
        int gid = user.fileUser().actsAsMember(source.gid()) ? source.gid() : user.gid();
        return new Ownership(
                uid, gid, uid == source.uid() && gid == source.gid() ? source.mode() : source.mode() & ACCESS_BITS);
    }

    boolean keepsXattr(Attributes source, ByteString name) {
        return user.isRoot()
                || name.equals(XattrRules.ACCESS_ACL)
                || name.equals(XattrRules.DEFAULT_ACL)
                || (name.startsWith(USER_XATTRS) && permissions.allows(user, source, Permissions.READ));
    }

    boolean keepsFlags() {
        return user.isRoot();
    }
}
