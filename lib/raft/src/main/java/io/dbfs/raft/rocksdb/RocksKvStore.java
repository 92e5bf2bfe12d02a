package io.dbfs.raft.rocksdb;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.machine.Mutation;
import io.dbfs.machine.StateView;
import io.dbfs.machine.VersionExpiredException;
import io.dbfs.raft.DamagedStorageException;
import io.dbfs.raft.DurableKvStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A state in RocksDB: one column family, so that keys and the applied index are written atomically, and no write-ahead log, since
 * the Raft log replays lost commits. Disk errors are thrown as {@link IllegalStateException}.
 */
public final class RocksKvStore implements DurableKvStore {
    private static final Logger LOG = LoggerFactory.getLogger(RocksKvStore.class);
    private static final long CLOSE_TIMEOUT_MILLIS = 1000;

    private final Generations generations;
    private final RocksOptions limits;
    private final Consumer<DamagedStorageException> damaged;

    private volatile Database database;
    private volatile long appliedIndex;
    private volatile boolean closed;

    @GuardedBy("this")
    private @Nullable CompactRangeOptions compaction;

    private RocksKvStore(
            Generations generations,
            RocksOptions limits,
            Database database,
            long appliedIndex,
            Consumer<DamagedStorageException> damaged) {
        this.generations = generations;
        this.limits = limits;
        this.damaged = damaged;
        this.database = database;
        this.appliedIndex = appliedIndex;
    }

    /**
     * Opens the store in a directory, which is created if it does not exist. Only one process can have it open.
     *
     * @param damaged called when a later read finds damage; must not block
     * @throws DamagedStorageException if damage is already detectable
     */
    public static RocksKvStore open(Path directory, RocksOptions limits, Consumer<DamagedStorageException> damaged)
            throws IOException {
        Generations generations = new Generations(directory);
        Path newest = generations.openNewest();
        Damage.requireNone(newest);
        Database database = Database.open(newest, limits, damaged);
        return new RocksKvStore(generations, limits, database, readIndexOrClose(database), damaged);
    }

    private static long readIndexOrClose(Database database) throws DamagedStorageException {
        try {
            return AppliedIndex.read(database, database.readOptions());
        } catch (IllegalStateException e) {
            database.retire();
            DamagedStorageException damage = DamagedStorageException.in(e);
            if (damage != null) {
                throw damage;
            }
            throw e;
        }
    }

    @Override
    public long appliedIndex() {
        requireOpen();
        return appliedIndex;
    }

    @Override
    public void commit(long index, List<Mutation> mutations) {
        if (index <= appliedIndex) {
            throw new IllegalArgumentException("index: " + index + " (expected: > " + appliedIndex + ")");
        }
        Database used = acquire();
        try {
            new StoreCommit(used).write(index, mutations);
        } finally {
            used.release();
        }
        appliedIndex = index;
    }

    @Override
    public StateView view(long index) {
        return VersionExpiredException.require(new RocksView(this), index);
    }

    @Override
    public StateView live() {
        requireOpen();
        return new LiveRocksView(this);
    }

    @Override
    public void verify() {
        Database used = acquire();
        try {
            used.rocks().verifyChecksum();
        } catch (RocksDBException e) {
            throw used.failure("verify", e);
        } finally {
            used.release();
        }
    }

    @Override
    public void compact(long expectedBytes) {
        Database used = acquire();
        CompactRangeOptions options = new CompactRangeOptions().setExclusiveManualCompaction(false);
        try {
            long bytes = used.rocks().getLongProperty("rocksdb.live-sst-files-size")
                    + used.rocks().getLongProperty("rocksdb.cur-size-all-mem-tables");
            if (bytes > expectedBytes && setCompaction(options)) {
                used.rocks().compactRange(used.rocks().getDefaultColumnFamily(), null, null, options);
            }
        } catch (RocksDBException e) {
            if (!closed) {
                throw used.failure("compact", e);
            }
        } finally {
            var _ = setCompaction(null);
            options.close();
            used.release();
        }
    }

    @Override
    public void releaseFiles() {
        Database used = database;
        if (!used.tryAcquire()) {
            return;
        }
        try {
            used.scanner().releaseFiles();
        } catch (RocksDBException e) {
            throw used.failure("release the replaced files of", e);
        } finally {
            used.release();
        }
    }

    /** Returns false if the store is closed. */
    private synchronized boolean setCompaction(@Nullable CompactRangeOptions options) {
        compaction = options;
        return !closed;
    }

    private synchronized void cancelCompaction() {
        if (compaction != null) {
            compaction.setCanceled(true);
        }
    }

    @Override
    public void checkpoint(Path directory) throws IOException {
        Database used = acquire();
        try (FlushOptions flush = new FlushOptions().setWaitForFlush(true);
                Checkpoint checkpoint = Checkpoint.create(used.rocks())) {
            // Checkpoints contain files only, and there is no write-ahead log: flush the memtable first.
            used.rocks().flush(flush);
            checkpoint.createCheckpoint(directory.toString());
        } catch (RocksDBException e) {
            throw new IOException("cannot write the checkpoint " + directory, used.failure("checkpoint", e));
        } finally {
            used.release();
        }
    }

    @Override
    public void restore(Path checkpoint) throws IOException {
        requireOpen();
        if (!Files.isDirectory(checkpoint)) {
            throw new IOException("no checkpoint: " + checkpoint);
        }
        if (!Files.exists(checkpoint.resolve("CURRENT"))) {
            // Without this file, RocksDB would create an empty database.
            throw new DamagedStorageException(checkpoint, "the file CURRENT is missing");
        }
        Database old = database;
        Path next = generations.adopt(checkpoint, old.directory());
        Database restored;
        long index;
        try {
            restored = Database.open(next, limits, damaged);
            index = readIndexOrClose(restored);
        } catch (IOException | IllegalStateException e) {
            generations.reject(next);
            throw e;
        }
        database = restored;
        appliedIndex = index;
        old.discard();
    }

    @Override
    public void close() {
        closed = true;
        cancelCompaction();
        Database last = database;
        last.retire();
        try {
            if (!last.awaitFreed(CLOSE_TIMEOUT_MILLIS)) {
                LOG.warn("close {}: still in use, freed when the last view is closed", last.directory());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Acquires the current database; the caller must release it. */
    Database acquire() {
        while (true) {
            requireOpen();
            Database used = database;
            // A retired database was just replaced by a restore, or the store has been closed.
            if (used.tryAcquire()) {
                return used;
            }
        }
    }

    void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
    }

    /** Reads the newest state without a snapshot, for the committing thread. */
    private static final class LiveRocksView implements StateView {
        private final RocksKvStore store;

        LiveRocksView(RocksKvStore store) {
            this.store = store;
        }

        @Override
        public long index() {
            return store.appliedIndex();
        }

        @Override
        public Optional<byte[]> get(byte[] key) {
            Database database = store.acquire();
            try {
                return Optional.ofNullable(database.rocks().get(database.readOptions(), key));
            } catch (RocksDBException e) {
                throw database.failure("read", e);
            } finally {
                database.release();
            }
        }

        @Override
        public void scan(byte[] prefix, byte[] from, Visitor visitor) {
            Database database = store.acquire();
            try {
                database.scanner().scan(prefix, from, visitor);
            } finally {
                database.release();
            }
        }

        @Override
        public void close() {
            // No resources to release.
        }
    }
}
