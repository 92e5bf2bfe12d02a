package io.dbfs.common;

/** The inode IDs under which a cluster stores contents that belong to no file of the namespace. */
public final class InternalInodes {
    /** Set in the ID of the data that an unfinished copy has staged. */
    public static final long STAGED = 1L << 63;

    private static final long RETAINED = 1L << 62;

    private InternalInodes() {}

    public static boolean isInternal(long inode) {
        return (inode & (STAGED | RETAINED)) != 0;
    }

    /** Whether this is the ID of a retained version of a file. */
    public static boolean isRetained(long inode) {
        return (inode & (STAGED | RETAINED)) == RETAINED;
    }

    /** Returns the ID of a retained version with this hash. */
    public static long retained(long hash) {
        return (hash & ~STAGED) | RETAINED;
    }
}
