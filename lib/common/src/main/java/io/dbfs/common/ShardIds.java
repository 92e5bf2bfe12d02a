package io.dbfs.common;

/** A shard's ID is issued like that of a chunk, and has the highest bit set. */
public final class ShardIds {
    private ShardIds() {}

    public static long of(long issued) {
        return issued | Long.MIN_VALUE;
    }

    public static boolean isShard(long id) {
        return id < 0;
    }

    /** Returns the ID that was issued for a shard or a chunk. */
    public static long issued(long id) {
        return id & Long.MAX_VALUE;
    }
}
