package io.dbfs.names.state;

/** Limits of the namespace. */
public final class NamesLimits {
    /** Hard links of one file (LINK_MAX, as in ext4). */
    public static final int LINKS_MAX = 65_000;
    /** Bytes of a symlink's target (PATH_MAX without its NUL). */
    public static final int SYMLINK_BYTES_MAX = 4095;
    /** Bytes of an xattr's name (XATTR_NAME_MAX). */
    public static final int XATTR_NAME_BYTES_MAX = 255;
    /** Bytes of an xattr's value (XATTR_SIZE_MAX). */
    public static final int XATTR_VALUE_BYTES_MAX = 64 << 10;
    /** Bytes of all xattr names of an inode, each with a NUL (XATTR_LIST_MAX); more could not be listed. */
    public static final int XATTR_LIST_BYTES_MAX = 64 << 10;
    /** Bytes of all xattr values of an inode. */
    public static final int XATTR_TOTAL_BYTES_MAX = 256 << 10;
    /** Orphans released by one command when a session ends. */
    public static final int ORPHANS_PER_COMMAND = 2000;
    /** Inodes whose atimes one command updates. */
    public static final int TOUCHED_INODES_MAX = 1000;
    /** Directories whose policy one command sets. */
    public static final int POLICY_DIRECTORIES_MAX = 1000;
    /** Names of an earlier release that one command indexes. */
    static final int INDEXED_NAMES_MAX = 1000;

    private NamesLimits() {}
}
