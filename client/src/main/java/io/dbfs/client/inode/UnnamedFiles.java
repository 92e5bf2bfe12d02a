package io.dbfs.client.inode;

import io.dbfs.common.InodeId;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Tracks creations of unnamed files until they are open here. The supernode may list such a file among this session's orphans
 * before the reply with its inode id has arrived. Thread-safe.
 */
public final class UnnamedFiles {
    /** The newest inode created this way. Ids only grow. */
    private long newest;
    /** Running creations, counted by the value of {@link #newest} at their start. */
    private final TreeMap<Long, Integer> pending = new TreeMap<>();

    /** Runs {@code creation}, which returns the file opened. */
    public OpenFile make(Supplier<OpenFile> creation) {
        long before = begin();
        long made = before;
        try {
            OpenFile file = creation.get();
            made = file.inode().value();
            return file;
        } finally {
            end(before, made);
        }
    }

    private synchronized long begin() {
        pending.merge(newest, 1, Integer::sum);
        return newest;
    }

    private synchronized void end(long before, long made) {
        pending.computeIfPresent(before, (key, count) -> count == 1 ? null : count - 1);
        newest = Math.max(newest, made);
    }

    /** Whether this may be a file that is being created and not open yet. Check this before the table of open files. */
    public synchronized boolean mayBeCreating(InodeId inode) {
        return !pending.isEmpty() && inode.value() > pending.firstKey();
    }
}
