package io.dbfs.natives;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An open local file, directory or symbolic link. Names are bytes and are resolved relative to the descriptor, so a concurrent rename cannot
 * redirect an operation, and the depth of a tree is not limited by PATH_MAX. Thread-safe.
 */
public final class LocalFile implements AutoCloseable {
    private static final boolean ARM = "aarch64".equals(System.getProperty("os.arch"));
    private static final int O_WRONLY = 01;
    private static final int O_CREAT = 0100;
    private static final int O_EXCL = 0200;
    private static final int O_NOCTTY = 0400;
    private static final int O_NONBLOCK = 04000;
    private static final int O_DIRECTORY = ARM ? 040000 : 0200000;
    private static final int O_NOFOLLOW = ARM ? 0100000 : 0400000;
    private static final int O_CLOEXEC = 02000000;
    private static final int O_PATH = 010000000;
    private static final int AT_FDCWD = -100;
    private static final int AT_SYMLINK_NOFOLLOW = 0x100;
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int AT_STATX_DONT_SYNC = 0x4000;
    private static final int STATX_BASIC_STATS = 0x7ff;
    private static final int STATFS_WORDS = 15;
    private static final long FUSE_SUPER_MAGIC = 0x65735546;
    private static final int W_OK = 2;
    private static final long UTIME_OMIT = (1L << 30) - 2;
    private static final int EPERM = 1;
    private static final int ENOENT = 2;
    private static final int EINVAL = 22;
    private static final int ENODATA = 61;
    private static final int EOPNOTSUPP = 95;
    private static final int XATTR_SIZE_MAX = 65536;
    private static final String ACCESS_ACL = "system.posix_acl_access";
    private static final int PATH_MAX = 4096;
    private static final int DIRENT_LENGTH_OFFSET = 16;
    private static final int DIRENT_NAME_OFFSET = 19;
    private static final int DIRENT_BUFFER_BYTES = 4096;

    private final Descriptor descriptor;

    private LocalFile(Descriptor descriptor) {
        this.descriptor = descriptor;
    }

    /** Opens a directory by its path, following symbolic links. The result cannot be listed. */
    public static LocalFile directory(byte[] path) throws NativeException {
        return new LocalFile(Descriptor.of(
                "open", SystemCalls.C.openat(AT_FDCWD, terminated(path), O_PATH | O_DIRECTORY | O_CLOEXEC, 0)));
    }

    /** Opens an entry of this directory without following a link, to change its attributes or to reach its own entries. */
    public LocalFile openEntry(byte[] name) throws NativeException {
        return open(name, O_PATH | O_NOFOLLOW, 0);
    }

    /** Opens a file or directory for reading. It does not block if the entry has been replaced by a FIFO. */
    public LocalFile openToRead(byte[] name, boolean follows) throws NativeException {
        return open(name, O_NONBLOCK | O_NOCTTY | (follows ? 0 : O_NOFOLLOW), 0);
    }

    /** Creates a file for writing; fails if the name exists, even as a symbolic link. The umask applies. */
    public LocalFile create(byte[] name, int mode) throws NativeException {
        return open(name, O_WRONLY | O_CREAT | O_EXCL, mode);
    }

    private LocalFile open(byte[] name, int flags, int mode) throws NativeException {
        long number =
                descriptor.call("open", at -> SystemCalls.C.openat(at, terminated(name), flags | O_CLOEXEC, mode));
        return new LocalFile(Descriptor.of("open", (int) number));
    }

    /** Returns the attributes of this file. */
    public LocalStatus status() throws NativeException {
        return statx(new byte[0], AT_EMPTY_PATH);
    }

    /** Returns the attributes that the kernel has cached, without a request to a network or FUSE filesystem. */
    public LocalStatus cachedStatus() throws NativeException {
        return statx(new byte[0], AT_EMPTY_PATH | AT_STATX_DONT_SYNC);
    }

    /** Returns the attributes of an entry, or empty if it does not exist. */
    public Optional<LocalStatus> find(byte[] name, boolean follows) throws NativeException {
        try {
            return Optional.of(statx(name, follows ? 0 : AT_SYMLINK_NOFOLLOW));
        } catch (NativeException e) {
            if (e.errno() == ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private LocalStatus statx(byte[] name, int flags) throws NativeException {
        byte[] status = new byte[LocalStatus.STATX_BYTES];
        descriptor.call("stat", at -> SystemCalls.C.statx(at, terminated(name), flags, STATX_BASIC_STATS, status));
        return LocalStatus.parse(status);
    }

    /** Whether this file is on a FUSE filesystem, such as a mount of DBFS. */
    public boolean isOnFuse() throws NativeException {
        return statfs()[0] == FUSE_SUPER_MAGIC;
    }

    /** Returns the size and usage of this file's filesystem. */
    public LocalSpace space() throws NativeException {
        return LocalSpace.parse(statfs());
    }

    private long[] statfs() throws NativeException {
        long[] status = new long[STATFS_WORDS];
        descriptor.call("statfs", at -> SystemCalls.C.fstatfs(at, status));
        return status;
    }

    /** Fails unless this process may write to an entry. */
    public void requireWritable(byte[] name) throws NativeException {
        descriptor.call("access", at -> SystemCalls.C.faccessat(at, terminated(name), W_OK, 0));
    }

    /** Returns the next names in this directory, without "." and "..", or an empty list at its end. */
    public List<byte[]> nextNames() throws NativeException {
        byte[] buffer = new byte[DIRENT_BUFFER_BYTES];
        ByteBuffer entries = ByteBuffer.wrap(buffer).order(ByteOrder.nativeOrder());
        List<byte[]> names = new ArrayList<>();
        for (long size = 1; size > 0 && names.isEmpty(); ) {
            size = descriptor.call("readdir", at -> SystemCalls.C.getdents64(at, buffer, buffer.length));
            for (int entry = 0; entry < size; entry += entries.getShort(entry + DIRENT_LENGTH_OFFSET)) {
                int start = entry + DIRENT_NAME_OFFSET;
                int end = start;
                while (buffer[end] != 0) {
                    end++;
                }
                if (end - start > 2 || buffer[start] != '.' || buffer[end - 1] != '.') {
                    names.add(Arrays.copyOfRange(buffer, start, end));
                }
            }
        }
        return names;
    }

    /** Creates a subdirectory. The umask applies. */
    public void makeDirectory(byte[] name, int mode) throws NativeException {
        descriptor.call("mkdir", at -> SystemCalls.C.mkdirat(at, terminated(name), mode));
    }

    public void makeLink(byte[] name, byte[] target) throws NativeException {
        descriptor.call("symlink", at -> SystemCalls.C.symlinkat(terminated(target), at, terminated(name)));
    }

    public byte[] readLink(byte[] name) throws NativeException {
        byte[] target = new byte[PATH_MAX];
        long length = descriptor.call(
                "readlink", at -> SystemCalls.C.readlinkat(at, terminated(name), target, target.length));
        return Arrays.copyOf(target, (int) length);
    }

    /** Renames an entry within this directory, replacing an existing one. */
    public void rename(byte[] name, byte[] newName) throws NativeException {
        descriptor.call("rename", at -> SystemCalls.C.renameat(at, terminated(name), at, terminated(newName)));
    }

    public void unlink(byte[] name) throws NativeException {
        descriptor.call("unlink", at -> SystemCalls.C.unlinkat(at, terminated(name), 0));
    }

    /** Sets the owner and group, where -1 keeps the current one. Returns false if this process may not set them. */
    public boolean trySetOwner(int uid, int gid) throws NativeException {
        try {
            descriptor.call("chown", at -> SystemCalls.C.fchownat(at, new byte[1], uid, gid, AT_EMPTY_PATH));
            return true;
        } catch (NativeException e) {
            // EINVAL means that the id is not mapped in this user namespace.
            if (e.errno() == EPERM || e.errno() == EINVAL) {
                return false;
            }
            throw e;
        }
    }

    public void setMode(int mode) throws NativeException {
        descriptor.call("chmod", at -> SystemCalls.C.chmod(procPath(at), mode));
    }

    /** Returns the access ACL in the format of its extended attribute, if the file has one. */
    public Optional<byte[]> acl() throws NativeException {
        byte[] value = new byte[XATTR_SIZE_MAX];
        try {
            long size = descriptor.call(
                    "getxattr", at -> SystemCalls.C.getxattr(procPath(at), ACCESS_ACL, value, value.length));
            return Optional.of(Arrays.copyOf(value, (int) size));
        } catch (NativeException e) {
            if (e.errno() == ENODATA || e.errno() == EOPNOTSUPP) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Sets the access ACL, and with it the permission bits. */
    public void setAcl(byte[] value) throws NativeException {
        descriptor.call("setxattr", at -> SystemCalls.C.setxattr(procPath(at), ACCESS_ACL, value, value.length, 0));
    }

    public void removeAcl() throws NativeException {
        descriptor.call("removexattr", at -> SystemCalls.C.removexattr(procPath(at), ACCESS_ACL));
    }

    public void setModified(Instant time) throws NativeException {
        long[] times = {0, UTIME_OMIT, time.getEpochSecond(), time.getNano()};
        descriptor.call("utimensat", at -> SystemCalls.C.utimensat(AT_FDCWD, procPath(at), times, 0));
    }

    /** fchmod(2) and futimens(3) do not accept O_PATH descriptors, but this path leads to the same inode. */
    private static String procPath(int number) {
        return "/proc/self/fd/" + number;
    }

    /** Returns a stream of the contents from an offset. Closing it leaves this file open. */
    public InputStream input(long offset) {
        return new InputStream() {
            private long position = offset;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] target, int start, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                long count = descriptor.call(
                        "read",
                        at -> SystemCalls.C.pread(at, ByteBuffer.wrap(target, start, length), length, position));
                position += count;
                return count == 0 ? -1 : (int) count;
            }
        };
    }

    /** Returns a stream that writes to this file. Closing it reports delayed write errors and leaves this file open. */
    public OutputStream output() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] source, int start, int length) throws IOException {
                for (int done = 0; done < length; ) {
                    ByteBuffer rest = ByteBuffer.wrap(source, start + done, length - done);
                    done += (int) descriptor.call("write", at -> SystemCalls.C.write(at, rest, rest.remaining()));
                }
            }

            @Override
            public void close() throws IOException {
                int duplicate = (int) descriptor.call("dup", SystemCalls.C::dup);
                if (SystemCalls.C.close(duplicate) < 0) {
                    throw new NativeException("close", SystemCalls.errno());
                }
            }
        };
    }

    private static byte[] terminated(byte[] name) {
        return Arrays.copyOf(name, name.length + 1);
    }

    @Override
    public void close() {
        descriptor.close();
    }

    /**
     * The size and usage of a filesystem, as statfs(2) reports them.
     *
     * @param availableBytes what an unprivileged process can still write
     */
    public record LocalSpace(long totalBytes, long usedBytes, long availableBytes, long totalInodes, long freeInodes) {
        private static final int BLOCKS = 2;
        private static final int FREE_BLOCKS = 3;
        private static final int AVAILABLE_BLOCKS = 4;
        private static final int INODES = 5;
        private static final int FREE_INODES = 6;
        private static final int BLOCK_BYTES = 9;

        /** Reads the words of a {@code struct statfs}. */
        static LocalSpace parse(long[] words) {
            long block = words[BLOCK_BYTES];
            return new LocalSpace(
                    words[BLOCKS] * block,
                    (words[BLOCKS] - words[FREE_BLOCKS]) * block,
                    words[AVAILABLE_BLOCKS] * block,
                    words[INODES],
                    words[FREE_INODES]);
        }
    }
}
