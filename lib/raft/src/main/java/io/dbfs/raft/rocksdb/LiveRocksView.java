package io.dbfs.raft.rocksdb;

import io.dbfs.machine.StateView;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/** Reads the newest state without a snapshot, for the committing thread. */
final class LiveRocksView implements StateView {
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
