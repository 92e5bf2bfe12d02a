package io.dbfs.client.inode;

/** Flags of open(2), with the values of {@code asm-generic/fcntl.h}. */
public record OpenFlags(int bits) {
    public static final OpenFlags O_RDWR = new OpenFlags(02);

    private static final int O_ACCMODE = 03;
    private static final int O_RDONLY = 0;
    private static final int O_WRONLY = 01;
    private static final int R_OK = 04;
    private static final int W_OK = 02;
    private static final int O_EXCL = 0200;
    private static final int O_TRUNC = 01000;
    private static final int O_APPEND = 02000;
    /** O_SYNC includes this bit. */
    private static final int O_DSYNC = 010000;

    /** The only flag here with another value on ARM (arch/arm64/include/uapi/asm/fcntl.h). */
    private static final int O_DIRECT = "aarch64".equals(System.getProperty("os.arch")) ? 0200000 : 040000;

    private static final int O_NOATIME = 01000000;

    public boolean reads() {
        return (bits & O_ACCMODE) != O_WRONLY;
    }

    public boolean writes() {
        return (bits & O_ACCMODE) != O_RDONLY;
    }

    /** Whether the permission bits rwx allow this access. */
    public boolean areAllowedBy(int permissions) {

        boolean changes = writes() || truncates();
        return (!reads() || (permissions & R_OK) != 0) && (!changes || (permissions & W_OK) != 0);
    }

    public boolean exclusive() {
        return (bits & O_EXCL) != 0;
    }

    public boolean truncates() {
        return (bits & O_TRUNC) != 0;
    }

    public boolean appends() {
        return (bits & O_APPEND) != 0;
    }

    public boolean syncs() {
        return (bits & O_DSYNC) != 0;
    }

    /** O_DIRECT: the kernel bypasses its page cache. */
    boolean isDirect() {
        return (bits & O_DIRECT) != 0;
    }

    /** O_NOATIME: reading does not update the atime. */
    public boolean keepsAccessTime() {
        return (bits & O_NOATIME) != 0;
    }
}
