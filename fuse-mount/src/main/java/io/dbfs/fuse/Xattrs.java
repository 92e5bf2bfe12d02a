package io.dbfs.fuse;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem.XattrMode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Extended attribute rules shared by both adapters. */
public final class Xattrs {
    private static final int XATTR_CREATE = 1;
    private static final int XATTR_REPLACE = 2;

    /** The supported namespaces of xattr(7); "system." is for attributes that the kernel enforces, such as ACLs. */
    private static final List<byte[]> NAMESPACES = Stream.of("user.", "trusted.", "security.")
            .map(prefix -> prefix.getBytes(StandardCharsets.US_ASCII))
            .toList();

    private static final List<byte[]> ACCESS_LISTS =
            List.of(XattrRules.ACCESS_ACL.toByteArray(), XattrRules.DEFAULT_ACL.toByteArray());

    private Xattrs() {}

    /**
     * Accepts names in the namespaces user, trusted and security, as local filesystems do. ACLs are excluded: storing one that
     * the kernel does not enforce would be misleading.
     *
     * @throws FsException EOPNOTSUPP, by which cp(1), tar(1) and ls(1) recognize missing support; EINVAL for a namespace without
     *     a name
     */
    public static byte[] requireSupported(byte[] name) {
        // This class uses loops because ls -l requests two attributes per file, and streams make it 10 % slower.
        for (byte[] namespace : NAMESPACES) {
            if (startsWith(name, namespace)) {
                if (name.length == namespace.length) {
                    throw new FsException(Errno.EINVAL);
                }
                return name;
            }
        }
        throw new FsException(Errno.EOPNOTSUPP);
    }

    /** Whether this is the name of a POSIX ACL, for kernels that enforce them. */
    public static boolean isAccessList(byte[] name) {
        for (byte[] list : ACCESS_LISTS) {
            if (Arrays.equals(list, name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean startsWith(byte[] name, byte[] prefix) {
        return name.length >= prefix.length && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** The flags of setxattr(2); EINVAL for invalid ones. */
    public static XattrMode mode(int flags) {
        return switch (flags) {
            case 0 -> XattrMode.CREATE_OR_REPLACE;
            case XATTR_CREATE -> XattrMode.CREATE;
            case XATTR_REPLACE -> XattrMode.REPLACE;
            default -> throw new FsException(Errno.EINVAL, "setxattr flags " + flags);
        };
    }

    /**
     * The result of listxattr(2): the names, each terminated by NUL. Names of the namespace trusted are only visible to root
     * (xattr(7)).
     */
    public static byte[] join(Caller caller, List<byte[]> names) {
        ByteArrayOutputStream list = new ByteArrayOutputStream();
        for (byte[] name : names) {
            if (XattrRules.isListed(caller.uid(), ByteString.copyFrom(name))) {
                list.writeBytes(name);
                list.write(0);
            }
        }
        return list.toByteArray();
    }
}
