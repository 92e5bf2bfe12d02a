package io.dbfs.test.permissions;

import static io.dbfs.test.posix.libc.Constants.AT_SYMLINK_NOFOLLOW;
import static io.dbfs.test.posix.libc.Constants.O_APPEND;
import static io.dbfs.test.posix.libc.Constants.O_CREAT;
import static io.dbfs.test.posix.libc.Constants.O_DIRECTORY;
import static io.dbfs.test.posix.libc.Constants.O_EXCL;
import static io.dbfs.test.posix.libc.Constants.O_RDONLY;
import static io.dbfs.test.posix.libc.Constants.O_TRUNC;
import static io.dbfs.test.posix.libc.Constants.O_WRONLY;
import static io.dbfs.test.posix.libc.Constants.RENAME_EXCHANGE;
import static io.dbfs.test.posix.libc.Constants.S_IFCHR;
import static io.dbfs.test.posix.libc.Constants.S_IFDIR;
import static io.dbfs.test.posix.libc.Constants.S_IFIFO;
import static io.dbfs.test.posix.libc.Constants.UTIME_NOW;

import io.dbfs.common.Errno;
import io.dbfs.test.posix.libc.LibC;
import io.dbfs.test.posix.libc.Outcome;
import io.dbfs.test.posix.libc.Stat;
import io.dbfs.test.posix.libc.User;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/** Performs operations with system calls below a directory. */
record SystemCallTree(Path top) {
    static final byte[] DATA = {'x'};

    private static final String ACCESS_ACL = "system.posix_acl_access";
    private static final String DEFAULT_ACL = "system.posix_acl_default";
    private static final String TAG = "user.tag.a";
    private static final String CAPABILITY = "security.capability";
    /** The last name is never removed: a squashed mount refuses that with EOPNOTSUPP instead of EPERM. */
    private static final List<String> XATTRS = List.of(TAG, "trusted.a", "security.a", CAPABILITY);
    /** A valid value for all of them: CAP_NET_RAW in the format of revision 2. */
    private static final byte[] XATTR_VALUE = HexFormat.of().parseHex("0100000200200000000000000000000000000000");
    /** Major 240 is reserved for local use. No operation opens the device. */
    private static final long DEVICE = 240 << 8;

    /** See {@link TreeAccess#perform}. */
    String perform(UserOperation operation) {
        LibC c = LibC.as(operation.user());
        String path = top.resolve(operation.path()).toString();
        String other = top.resolve(operation.other()).toString();
        int mode = operation.mode();
        int variant = operation.variant();
        User owner = operation.owner();
        return switch (operation.action()) {
            case STAT -> describe(c.lstat(path));
            case LIST -> open(c, path, O_RDONLY | O_DIRECTORY, file -> 0);
            case LIST_WITH_ATTRIBUTES -> open(c, path + "/.", O_RDONLY | O_DIRECTORY, file -> 0);
            case READ -> open(c, path, O_RDONLY, file -> c.read(file, new byte[1]));
            case WRITE -> open(c, path, O_WRONLY, file -> c.write(file, DATA));
            case APPEND -> open(c, path, O_WRONLY | O_APPEND, file -> c.write(file, DATA));
            case OPEN_TRUNCATING -> open(c, path, O_WRONLY | O_TRUNC, file -> 0);
            case ALLOCATE -> open(c, path, O_WRONLY, file -> c.fallocate(file, 0, 0, 10));
            case TRUNCATE -> result(c.truncate(path, variant % 3));
            case CHMOD -> result(c.chmod(path, mode));
            case CHOWN ->
                result(c.lchown(path, variant % 3 == 0 ? -1 : owner.uid(), variant % 3 == 1 ? -1 : owner.gid()));
            case SET_TIMES -> result(c.utimens(path, 1, 1, 0));
            case TOUCH -> result(c.utimens(path, UTIME_NOW, UTIME_NOW, AT_SYMLINK_NOFOLLOW));
            case RENAME -> result(c.rename(path, other));
            case EXCHANGE -> result(c.rename(path, other, RENAME_EXCHANGE));
            case LINK -> result(c.link(path, other));
            case DELETE -> result(isDirectory(c.lstat(path)) ? c.rmdir(path) : c.unlink(path));
            case CREATE -> create(c, path, mode);
            case MKDIR -> result(c.mkdir(path, mode));
            case SYMLINK -> result(c.symlink(operation.linkTarget(), path));
            case MKNOD ->
                result(c.mknod(path, mode | (variant % 2 == 0 ? S_IFIFO : S_IFCHR), variant % 4 == 1 ? DEVICE : 0));
            case TAG -> result(c.setxattr(path, TAG, DATA, 0));
            case SET_ACL -> result(c.setxattr(path, ACCESS_ACL, acl(operation), 0));
            case SET_DEFAULT_ACL -> result(c.setxattr(path, DEFAULT_ACL, acl(operation), 0));
            case SET_XATTR -> result(c.setxattr(path, XATTRS.get(variant % XATTRS.size()), XATTR_VALUE, 0));
            case GET_XATTR -> xattr(c, path, XATTRS.get(variant % XATTRS.size()));
            case REMOVE_XATTR -> result(c.removexattr(path, XATTRS.get(variant % (XATTRS.size() - 1))));
            case LIST_XATTRS -> listed(c.listxattr(path));
        };
    }

    /** Returns the paths of all entries, in order. */
    List<String> paths() throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.skip(1)
                    .map(path -> top.relativize(path).toString())
                    .sorted()
                    .toList();
        }
    }

    /** Returns the mode, owner, ACLs and extended attributes of every entry, as root sees them. */
    Map<String, String> state() throws IOException {
        LibC root = LibC.as(User.ROOT);
        Map<String, String> state = new TreeMap<>();
        for (String name : paths()) {
            String path = top.resolve(name).toString();
            StringBuilder text = new StringBuilder(describe(root.lstat(path)));
            if (!Files.isSymbolicLink(top.resolve(name))) {
                for (String xattr : List.of(ACCESS_ACL, DEFAULT_ACL, TAG, CAPABILITY)) {
                    text.append(' ').append(xattr(root, path, xattr));
                }
            }
            state.put(name, text.toString());
        }
        return state;
    }

    boolean hasDirectory(String path) {
        return Files.isDirectory(top.resolve(path), LinkOption.NOFOLLOW_LINKS);
    }

    /** Encodes an ACL with one named user and one named group. The mode provides the owner, the mask and the others. */
    private static byte[] acl(UserOperation operation) {
        int mode = operation.mode();
        int variant = operation.variant();
        int[][] entries = {
            {0x01, mode >> 6, -1}, {0x02, variant, operation.owner().uid()}, {0x04, variant >> 3, -1},
            {0x08, variant >> 6, User.ALICE.gid()}, {0x10, mode >> 3, -1}, {0x20, mode, -1}
        };
        ByteBuffer value = ByteBuffer.allocate(4 + 8 * entries.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(2);
        for (int[] entry : entries) {
            value.putShort((short) entry[0]).putShort((short) (entry[1] & 07)).putInt(entry[2]);
        }
        return value.array();
    }

    private static String create(LibC c, String path, int mode) {
        int file = c.open(path, O_WRONLY | O_CREAT | O_EXCL, mode);
        return result(file < 0 ? file : c.close(file));
    }

    private static String open(LibC c, String path, int flags, IntToLongFunction use) {
        int file = c.open(path, flags);
        if (file < 0) {
            return result(file);
        }
        long used = use.applyAsLong(file);
        int closed = c.close(file);
        return result(used < 0 ? used : closed);
    }

    private static String xattr(LibC c, String path, String name) {
        byte[] value = new byte[256];
        long length = c.getxattr(path, name, value);
        return length < 0 ? result(length) : HexFormat.of().formatHex(value, 0, (int) length);
    }

    private static String listed(Outcome<String> names) {
        return names.result() < 0
                ? result(names.result())
                : XATTRS.stream().filter(names.get()::contains).toList().toString();
    }

    private static boolean isDirectory(Outcome<Stat> stat) {
        return stat.result() == 0 && stat.get().type() == S_IFDIR;
    }

    private static String describe(Outcome<Stat> stat) {
        return stat.result() < 0
                ? result(stat.result())
                : TreeAccess.describe(
                        stat.get().permissions(), stat.get().uid(), stat.get().gid());
    }

    private static String result(long returned) {
        return returned >= 0
                ? TreeAccess.OK
                : Errno.ofCode((int) -returned).orElseThrow().name();
    }
}
