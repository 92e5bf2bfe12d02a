package io.dbfs.cluster.contents.state;

/**
 * The range of a cluster's chunk IDs. Mounts can continue a write at the mirror, so the two clusters must use different
 * IDs. Only mirrors and recreated clusters have a range other than 0.
 */
public final class ChunkIdRange {
    private static final int BITS = 48;

    private ChunkIdRange() {}

    /** The first id of a range. */
    public static long first(int range) {
        return ((long) range << BITS) + 1;
    }

    static boolean contains(int range, long id) {
        return id >>> BITS == range;
    }
}
