package io.dbfs.raft.rocksdb;

import io.dbfs.machine.KeyPrefix;
import io.dbfs.machine.StateReader;
import java.util.Arrays;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;

/**
 * Scans the newest state with one iterator, since refreshing it costs a fraction of opening another. Until the next scan or
 * {@link #releaseFiles}, it keeps files from being deleted that a compaction has replaced. Only the committing thread scans.
 */
final class LiveScanner {
    /** Without an upper bound, the iterator could run through any number of tombstones after a prefix. */
    private static final int SKIPPED_KEYS_MAX = 64;

    private final Database database;
    private final RocksIterator iterator;
    private boolean isScanning;

    /** @param handles owns the iterator */
    LiveScanner(Database database, RocksDB rocks, NativeHandles handles) {
        this.database = database;
        ReadOptions options = handles.own(new ReadOptions().setMaxSkippableInternalKeys(SKIPPED_KEYS_MAX));
        this.iterator = handles.own(rocks.newIterator(options));
    }

    /** The caller must have acquired the database. */
    synchronized void scan(byte[] prefix, byte[] from, StateReader.Visitor visitor) {
        if (isScanning) {
            // A visitor scans: the iterator is in use.
            PrefixReader.scan(database, null, prefix, from, visitor);
            return;
        }
        byte[] next = from.length == 0 ? AppliedIndex.FIRST_KEY_AFTER : from;
        isScanning = true;
        try {
            iterator.refresh();
            for (iterator.seek(next); iterator.isValid(); iterator.next()) {
                byte[] key = iterator.key();
                byte[] following = Arrays.copyOf(key, key.length + 1);
                if (!KeyPrefix.begins(key, prefix) || !visitor.visit(key, iterator.value())) {
                    return;
                }
                next = following;
            }
            iterator.status();
        } catch (RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Incomplete) {
                throw database.failure("read", e);
            }
            PrefixReader.scan(database, null, prefix, next, visitor);
        } finally {
            isScanning = false;
        }
    }

    /** Lets go of replaced files. The caller must have acquired the database. */
    synchronized void releaseFiles() throws RocksDBException {
        iterator.refresh();
    }
}
