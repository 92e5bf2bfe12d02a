package io.dbfs.raft.rocksdb;

/**
 * Resource limits of a store.
 *
 * @param blockCacheBytes cache for blocks of its files, their indexes and filters
 * @param memtableBytes size of a memtable before it is flushed; up to {@link #MEMTABLES_MAX} exist
 * @param openFilesMax maximum number of open files
 */
public record RocksOptions(long blockCacheBytes, long memtableBytes, int openFilesMax) {
    static final int MEMTABLES_MAX = 3;

    private static final long MEBIBYTE = 1L << 20;

    public RocksOptions {
        requirePositive("blockCacheBytes", blockCacheBytes);
        requirePositive("memtableBytes", memtableBytes);
        requirePositive("openFilesMax", openFilesMax);
    }

    /** About 64 MiB in total, unless the launcher has chosen a larger block cache for the memory of the host. */
    public static RocksOptions defaults() {
        return new RocksOptions(Long.getLong("dbfs.metadata_cache_mib", 32) * MEBIBYTE, 8 * MEBIBYTE, 256);
    }

    private static void requirePositive(String name, long value) {
        if (value <= 0) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: > 0)");
        }
    }
}
