package io.dbfs.common;

/**
 * A stamp identifies the contents of a file. Unlike a version, it is the same in both clusters of a mirror pair, and is not repeated
 * after a failover has lost changes. It consists of the version that a client wrote, and the pair's epoch at that time.
 */
public final class ContentsStamps {
    private static final int EPOCH_SHIFT = 52;

    private ContentsStamps() {}

    public static long of(long version, long epoch) {
        return version + (epoch << EPOCH_SHIFT);
    }

    /** Returns the version that the contents had when they were written. */
    public static long version(long stamp) {
        return stamp & ((1L << EPOCH_SHIFT) - 1);
    }

    /**
     * Returns the stamp of a file whose record has none. That is its version in the cluster that created it, to which it has returned
     * after an even number of copies.
     */
    public static long implied(long version, long mirroredVersion) {
        boolean isUnchangedCopy = version == mirroredVersion + MirrorVersions.STEP;
        return isUnchangedCopy && (version & MirrorVersions.STEP) != 0 ? mirroredVersion : version;
    }
}
