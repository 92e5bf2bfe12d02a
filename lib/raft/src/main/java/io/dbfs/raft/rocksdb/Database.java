package io.dbfs.raft.rocksdb;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.FileTrees;
import io.dbfs.raft.DamagedStorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open RocksDB with its native objects, which are reference-counted and freed after the last use, because accessing a freed
 * one crashes the process. Thread-safe.
 */
final class Database {
    private static final Logger LOG = LoggerFactory.getLogger(Database.class);

    private static final int BLOOM_BITS_PER_KEY = 10;

    /** About 10 bits for each key. Every new name is first looked for in vain, which would walk the memtable's skip list. */
    private static final double MEMTABLE_FILTER_SHARE = 0.02;

    private static final int CACHE_SHARD_BITS = 2;
    /** Share of the block cache reserved for indexes and filters. */
    private static final double CACHE_INDEX_SHARE = 0.5;

    /**
     * A file with a run of this many deletions is compacted without waiting for further writes. Work queues are scanned every second,
     * and each scan would step over the deletions of all finished work.
     */
    private static final int DELETION_WINDOW_KEYS = 1024;

    private static final int BACKGROUND_JOBS = 2;
    private static final long LOG_FILE_BYTES = 1 << 20;
    private static final int LOG_FILES = 2;

    static {
        RocksLibrary.load();
    }

    private final NativeHandles handles;
    private final Path directory;
    private final Consumer<DamagedStorageException> damaged;
    private final RocksDB rocks;
    private final ReadOptions readOptions;
    private final WriteOptions writeOptions;
    private final WriteBatch batch;
    private final LiveScanner scanner;

    private final CountDownLatch freed = new CountDownLatch(1);

    @GuardedBy("this")
    private boolean obsolete;

    /** Reference count: uses in progress, plus one until {@link #retire}. */
    @GuardedBy("this")
    private int users = 1;

    @GuardedBy("this")
    private boolean retired;

    private Database(
            Path directory, RocksOptions limits, NativeHandles handles, Consumer<DamagedStorageException> damaged)
            throws RocksDBException {
        this.directory = directory;
        this.damaged = damaged;
        this.handles = handles;
        rocks = handles.own(RocksDB.open(options(limits, handles), directory.toString()));
        readOptions = handles.own(new ReadOptions());
        // After a crash the Raft log replays lost memtables.
        writeOptions = handles.own(new WriteOptions().setDisableWAL(true));
        batch = handles.own(new WriteBatch());
        scanner = new LiveScanner(this, rocks, handles);
    }

    /**
     * Opens a database.
     *
     * @param damaged called when damage is found later
     * @throws DamagedStorageException if it is damaged
     */
    static Database open(Path directory, RocksOptions limits, Consumer<DamagedStorageException> damaged)
            throws IOException {
        NativeHandles handles = new NativeHandles();
        try {
            return new Database(directory, limits, handles, damaged);
        } catch (RocksDBException e) {
            handles.close();
            throw Damage.isCorruption(e)
                    ? Damage.of(directory, e)
                    : new IOException("cannot open the store " + directory + ": " + e.getMessage(), e);
        }
    }

    /** The exception for a failed call; damage is also reported, and recorded for the next start. */
    IllegalStateException failure(String what, RocksDBException e) {
        if (!Damage.isCorruption(e)) {
            return new IllegalStateException("cannot " + what + " " + directory + ": " + e.getMessage(), e);
        }
        DamagedStorageException damage = Damage.of(directory, e);
        Damage.mark(directory, damage);
        damaged.accept(damage);
        return new IllegalStateException("cannot " + what + " " + directory, damage);
    }

    Path directory() {
        return directory;
    }

    RocksDB rocks() {
        return rocks;
    }

    ReadOptions readOptions() {
        return readOptions;
    }

    /** Write options of the committing thread. */
    WriteOptions writeOptions() {
        return writeOptions;
    }

    /** The committing thread's batch, reused for each commit. */
    WriteBatch batch() {
        return batch;
    }

    /** The committing thread's scans. */
    LiveScanner scanner() {
        return scanner;
    }

    /** Starts a use, to be ended by {@link #release}; false if the database is retired. */
    synchronized boolean tryAcquire() {
        if (retired) {
            return false;
        }
        users++;
        return true;
    }

    synchronized void release() {
        users--;
        if (users == 0) {
            handles.close();
            if (obsolete) {
                deleteFiles();
            }
            freed.countDown();
        }
    }

    /** Prevents new uses; those in progress can finish. */
    synchronized void retire() {
        if (!retired) {
            retired = true;
            release();
        }
    }

    /** As {@link #retire}, and deletes the files after the last use. */
    synchronized void discard() {
        obsolete = true;
        retire();
    }

    private void deleteFiles() {
        try {
            FileTrees.delete(directory);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot delete the replaced state {} before the next start: {}", directory, e.toString());
        }
    }

    /** Waits until everything is freed; false on timeout. */
    boolean awaitFreed(long timeoutMillis) throws InterruptedException {
        return freed.await(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    private static Options options(RocksOptions limits, NativeHandles handles) {
        // Partitioned: the index or filter of a whole file may exceed a shard of the cache, and each lookup would then
        // read all
        // of it.
        BlockBasedTableConfig table = new BlockBasedTableConfig()
                .setBlockCache(
                        handles.own(new LRUCache(limits.blockCacheBytes(), CACHE_SHARD_BITS, false, CACHE_INDEX_SHARE)))
                .setFilterPolicy(handles.own(new BloomFilter(BLOOM_BITS_PER_KEY)))
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setCacheIndexAndFilterBlocks(true)
                .setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setPinTopLevelIndexAndFilter(true)
                .setPinL0FilterAndIndexBlocksInCache(true);
        Options options = handles.own(new Options());
        options.setTablePropertiesCollectorFactory(
                List.of(handles.own(TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                        DELETION_WINDOW_KEYS, DELETION_WINDOW_KEYS - 1, 0))));
        return options.setCreateIfMissing(true)
                .setTableFormatConfig(table)
                .setWriteBufferSize(limits.memtableBytes())
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE)
                .setMaxWriteBufferNumber(RocksOptions.MEMTABLES_MAX)
                .setMaxOpenFiles(limits.openFilesMax())
                .setMaxBackgroundJobs(BACKGROUND_JOBS)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(LOG_FILE_BYTES)
                .setKeepLogFileNum(LOG_FILES)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
    }
}
