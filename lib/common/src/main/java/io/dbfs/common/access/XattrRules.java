package io.dbfs.common.access;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeType;

/** Decides who may use the extended attributes of each namespace, as Linux does (xattr(7), fs/xattr.c). */
public final class XattrRules {
    public static final ByteString ACCESS_ACL = ByteString.copyFromUtf8("system.posix_acl_access");
    public static final ByteString DEFAULT_ACL = ByteString.copyFromUtf8("system.posix_acl_default");
    /** The capabilities of a program. Every write and every change of the owner removes them, even root's. */
    public static final ByteString CAPABILITY = ByteString.copyFromUtf8("security.capability");

    private static final ByteString USER = ByteString.copyFromUtf8("user.");
    private static final ByteString TRUSTED = ByteString.copyFromUtf8("trusted.");

    private XattrRules() {}

    /** Returns whether listxattr(2) shows a name to the user with this uid. */
    public static boolean isListed(int uid, ByteString name) {
        return uid == 0 || !name.startsWith(TRUSTED);
    }

    /** Returns whether reading an attribute is subject to {@link #requireRead}; all others are public. */
    public static boolean isReadRestricted(ByteString name) {
        return name.startsWith(USER) || name.startsWith(TRUSTED);
    }

    /** Checks getxattr(2); fails with EACCES, or with ENODATA for an attribute that the user cannot see. */
    public static void requireRead(FileUser user, InodeAccess inode, ByteString name) {
        if (!isListed(user.uid(), name) || (name.startsWith(USER) && !holdsUserAttributes(inode))) {
            throw new FsException(Errno.ENODATA);
        }
        if (name.startsWith(USER)) {
            AccessRules.require(user, inode, AccessRules.READ);
        }
    }

    /** Checks setxattr(2) and removexattr(2); fails with EPERM or EACCES. */
    public static void requireWrite(FileUser user, InodeAccess inode, ByteString name) {
        if (name.equals(ACCESS_ACL) || name.equals(DEFAULT_ACL)) {
            AccessRules.requireOwner(user, inode);
        } else if (name.startsWith(USER)) {
            if (!holdsUserAttributes(inode)) {
                throw new FsException(
                        Errno.EPERM, "only regular files and directories can have tags and user attributes");
            }
            if (inode.isDirectory() && inode.has(AccessRules.STICKY)) {
                AccessRules.requireOwner(user, inode);
            }
            AccessRules.require(user, inode, AccessRules.WRITE);
        } else if (!user.isRoot()) {
            throw new FsException(Errno.EPERM, "only root can change this attribute");
        }
    }

    /** Checks the removal of {@link #CAPABILITY} as a side effect of a write or of chown(2). */
    public static void requireDropCapability(FileUser user, InodeAccess inode) {
        if (!user.actsAsOwner(inode)) {
            AccessRules.require(user, inode, AccessRules.WRITE);
        }
    }

    private static boolean holdsUserAttributes(InodeAccess inode) {
        return inode.type() == InodeType.REGULAR || inode.isDirectory();
    }
}
