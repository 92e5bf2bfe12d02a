package io.dbfs.common;

/**
 * Computes the versions of mirrored files. A copy has its source's version plus a fixed step. After a failover, the
 * mirror's versions therefore exceed all that mounts have seen, even if the last changes were not copied.
 */
public final class MirrorVersions {
    public static final long STEP = 1L << 40;

    private MirrorVersions() {}

    /** Whether a file that had version {@code known} has lost changes with a cluster: its version is {@code received} at the mirror. */
    public static boolean areChangesLost(long known, long received) {
        long steps = (received - known + STEP / 2) / STEP;
        return steps > 0 && received - steps * STEP < known;
    }

    /** Returns the number of changes that led to a version, in whichever clusters they were made. */
    public static long changes(long version) {
        return version & (STEP - 1);
    }
}
