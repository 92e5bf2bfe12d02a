package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.common.access.XattrRules;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Name;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import java.util.Optional;

/**
 * Keeps access control lists, stored as extended attributes, and mode bits consistent with each other, and applies a directory's
 * default list to new inodes (acl(5), "object creation and default ACLs").
 */
final class AccessLists {
    static final ByteString ACCESS = XattrRules.ACCESS_ACL;
    static final ByteString DEFAULT = XattrRules.DEFAULT_ACL;

    private static final int PERMISSIONS = 0777;

    private AccessLists() {}

    /** Whether this is the name of an access control list's xattr. */
    static boolean isName(ByteString name) {
        return name.equals(ACCESS) || name.equals(DEFAULT);
    }

    /**
     * Validates a new list and updates the mode to match it.
     *
     * @return the xattr to store; empty if the mode bits express the whole list
     * @throws FsException EINVAL for an invalid list, EOPNOTSUPP on a symlink, EACCES for a default list on anything but a
     *     directory
     */
    static Optional<ByteString> accept(Inode.Builder inode, ByteString name, ByteString value) {
        if (inode.getType() == InodeType.SYMLINK) {
            throw new FsException(Errno.EOPNOTSUPP, "ACL of a symlink");
        }
        PosixAcl list = PosixAcl.parse(value);
        if (name.equals(DEFAULT)) {
            if (inode.getType() != InodeType.DIRECTORY && !list.isEmpty()) {
                throw new FsException(Errno.EACCES, "default ACL of a " + inode.getType());
            }
            return list.isEmpty() ? Optional.empty() : Optional.of(list.toBytes());
        }
        if (list.isEmpty()) {
            return Optional.empty();
        }
        inode.setMode((inode.getMode() & ~PERMISSIONS) | list.permissions());
        return list.isMode() ? Optional.empty() : Optional.of(list.toBytes());
    }

    /** Sets the mode and updates the access list to match, as chmod(2) does. */
    static void changeMode(NamesTransaction transaction, Inode.Builder inode, int mode) {
        inode.setMode(mode);
        if (inode.getHasXattrs()) {
            transaction
                    .reader()
                    .xattr(new InodeId(inode.getId()), ACCESS)
                    .ifPresent(value -> put(
                            transaction, inode, ACCESS, PosixAcl.parse(value).withMode(mode)));
        }
    }

    /**
     * Sets a new inode's mode and lists from the parent's default list or, without one, from the umask. {@code inode} has the
     * mode that the program requested.
     */
    static void inherit(NamesTransaction transaction, Inode.Builder parent, Inode.Builder inode, int umask) {
        Optional<PosixAcl> defaults = parent.getHasXattrs()
                ? transaction
                        .reader()
                        .xattr(new InodeId(parent.getId()), DEFAULT)
                        .map(PosixAcl::parse)
                : Optional.empty();
        if (defaults.isEmpty()) {
            inode.setMode(inode.getMode() & ~(umask & PERMISSIONS));
            return;
        }
        PosixAcl access = defaults.get().inherited(inode.getMode());
        inode.setMode((inode.getMode() & ~PERMISSIONS) | access.permissions());
        if (!access.isMode()) {
            put(transaction, inode, ACCESS, access);
        }
        if (inode.getType() == InodeType.DIRECTORY) {
            put(transaction, inode, DEFAULT, defaults.get());
        }
    }

    private static void put(NamesTransaction transaction, Inode.Builder inode, ByteString name, PosixAcl list) {
        NamesTables.XATTRS.put(transaction.state(), new Name(inode.getId(), name), list.toBytes());
        inode.setHasXattrs(true);
    }
}
