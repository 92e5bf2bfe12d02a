package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cache of the newest log entries. For each batch that JRaft sends to a peer it requests the term of the preceding entry, which
 * it has dropped from its own cache once it was applied. Thread-safe.
 */
final class RecentEntries {
    private static final int ENTRIES_MAX = 64;
    private static final int BYTES_MAX = 256 << 10;

    @GuardedBy("this")
    private final Deque<LogEntry> entries = new ArrayDeque<>();

    @GuardedBy("this")
    private long bytes;

    /** The entry at an index, if cached. */
    synchronized @Nullable LogEntry find(long index) {
        // Mostly the newest ones are requested.
        var newestFirst = entries.descendingIterator();
        while (newestFirst.hasNext()) {
            LogEntry entry = newestFirst.next();
            if (entry.getId().getIndex() == index) {
                return entry;
            }
            if (entry.getId().getIndex() < index) {
                return null;
            }
        }
        return null;
    }

    /** Adds consecutive entries, which must not change any more. */
    synchronized void add(List<LogEntry> added) {
        for (LogEntry entry : added) {
            entries.add(entry);
            bytes += entry.estimatedSize();
        }
        while (entries.size() > ENTRIES_MAX || (bytes > BYTES_MAX && !entries.isEmpty())) {
            bytes -= entries.remove().estimatedSize();
        }
    }

    synchronized void clear() {
        entries.clear();
        bytes = 0;
    }
}
