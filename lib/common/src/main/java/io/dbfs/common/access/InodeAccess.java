package io.dbfs.common.access;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.fs.FileSystem;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The attributes of an inode that the permission rules depend on.
 *
 * @param mode the twelve permission bits
 * @param acl returns the access ACL; only called if the result depends on it, because it may cost a request
 */
public record InodeAccess(InodeType type, int mode, int uid, int gid, Supplier<Optional<PosixAcl>> acl) {
    /** Describes an inode of a filesystem. */
    public static InodeAccess of(FileSystem fileSystem, Attributes inode) {
        return new InodeAccess(
                inode.type(),
                inode.mode(),
                inode.uid(),
                inode.gid(),
                () -> inode.type() == InodeType.SYMLINK ? Optional.empty() : readAcl(fileSystem, inode.inode()));
    }

    private static Optional<PosixAcl> readAcl(FileSystem fileSystem, InodeId inode) {
        try {
            byte[] value = fileSystem.getXattr(Caller.ROOT, inode, XattrRules.ACCESS_ACL.toByteArray());
            return Optional.of(PosixAcl.parse(ByteString.copyFrom(value)));
        } catch (FsException e) {
            if (e.errno() == Errno.ENODATA) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public InodeAccess withMode(int newMode) {
        return new InodeAccess(type, newMode, uid, gid, acl);
    }

    public boolean isDirectory() {
        return type == InodeType.DIRECTORY;
    }

    boolean has(int modeBits) {
        return (mode & modeBits) == modeBits;
    }
}
