package io.dbfs.common;

/**
 * The inode flags of chattr(1) that DBFS supports, as bits of ioctl_iflags(2). They apply to all users, root included, and are
 * enforced as on a local Linux filesystem.
 */
public record InodeFlags(int bits) {
    /** FS_IMMUTABLE_FL: neither the inode nor a directory's entries can change. */
    public static final InodeFlags IMMUTABLE = new InodeFlags(0x10);

    /** FS_APPEND_FL: a file can only be appended to, and a directory only gets new entries. */
    public static final InodeFlags APPEND_ONLY = new InodeFlags(0x20);

    /** No restrictions. */
    public static final InodeFlags NONE = new InodeFlags(0);

    private static final int SUPPORTED = 0x30;

    /** @throws FsException EOPNOTSUPP for unsupported bits */
    public InodeFlags {
        if ((bits & ~SUPPORTED) != 0) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "inode flags: 0x" + Integer.toHexString(bits) + " (expected: of 0x" + Integer.toHexString(SUPPORTED)
                            + ")");
        }
    }

    /** Drops unsupported bits: a newer server may have more, and enforces them itself. */
    public static InodeFlags knownOf(int bits) {
        int supported = bits & SUPPORTED;
        return supported == 0 ? NONE : new InodeFlags(supported);
    }

    /** Whether all of these are set. */
    public boolean has(InodeFlags flags) {
        return (bits & flags.bits) == flags.bits;
    }

    /** Fails with EPERM for an immutable inode. */
    public void requireMutable() {
        if (has(IMMUTABLE)) {
            throw new FsException(Errno.EPERM, "the inode is immutable");
        }
    }

    /** Fails with EPERM for an immutable or append-only inode. */
    public void requireNone() {
        requireMutable();
        if (has(APPEND_ONLY)) {
            throw new FsException(Errno.EPERM, "the inode is append-only");
        }
    }

    /** Fails with EPERM if bytes from {@code offset} on may not be written to a file of this size. */
    public void requireWrite(long offset, long sizeBytes) {
        if (offset < sizeBytes) {
            requireNone();
        } else {
            requireMutable();
        }
    }
}
