package io.dbfs.client.handle;

/** Flags of open(2), with the values of {@code asm-generic/fcntl.h}. */
public record OpenFlags(int bits) {
    /** O_RDWR. */
    public static final OpenFlags READ_WRITE = new OpenFlags(02);

    private static final int ACCESS_MODE = 03;
    private static final int READ_ONLY = 0;
    private static final int WRITE_ONLY = 01;
    private static final int MAY_READ = 04;
    private static final int MAY_WRITE = 02;
    private static final int EXCLUSIVE = 0200;
    private static final int TRUNCATE = 01000;
    private static final int APPEND = 02000;
    /** O_DSYNC; O_SYNC includes it. */
    private static final int DATA_SYNC = 010000;

    /** The only flag here with another value on ARM (arch/arm64/include/uapi/asm/fcntl.h). */
    private static final int DIRECT = "aarch64".equals(System.getProperty("os.arch")) ? 0200000 : 040000;

    private static final int NO_ATIME = 01000000;

    public boolean writes() {
        return (bits & ACCESS_MODE) != READ_ONLY;
    }

    /** Whether the permission bits rwx allow this access. */
    public boolean areAllowedBy(int permissions) {
        boolean reads = (bits & ACCESS_MODE) != WRITE_ONLY;
        boolean changes = writes() || truncates();
        return (!reads || (permissions & MAY_READ) != 0) && (!changes || (permissions & MAY_WRITE) != 0);
    }

    public boolean exclusive() {
        return (bits & EXCLUSIVE) != 0;
    }

    public boolean truncates() {
        return (bits & TRUNCATE) != 0;
    }

    public boolean appends() {
        return (bits & APPEND) != 0;
    }

    public boolean syncs() {
        return (bits & DATA_SYNC) != 0;
    }

    /** O_DIRECT: the kernel bypasses its page cache. */
    public boolean isDirect() {
        return (bits & DIRECT) != 0;
    }

    /** O_NOATIME: reading does not update the atime. */
    public boolean keepsAccessTime() {
        return (bits & NO_ATIME) != 0;
    }
}
