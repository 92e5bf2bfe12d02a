package io.dbfs.client.operations;

import io.dbfs.common.InodeId;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Counts handles of open directories and tracks which of these were removed. Thread-safe. */
final class OpenDirectories {
    private final ConcurrentMap<InodeId, Open> directories = new ConcurrentHashMap<>();

    private record Open(int handles, boolean removed) {}

    void opened(InodeId directory) {
        directories.merge(directory, new Open(1, false), (open, one) -> new Open(open.handles() + 1, open.removed()));
    }

    /** Called when a directory was removed. Returns whether it is open here; {@link #closed} then reports its last close. */
    boolean removed(InodeId directory) {
        return directories.computeIfPresent(directory, (key, open) -> new Open(open.handles(), true)) != null;
    }

    /** Returns whether that was the last handle of a removed directory. */
    boolean closed(InodeId directory) {
        boolean[] last = new boolean[1];
        directories.computeIfPresent(directory, (key, open) -> {
            last[0] = open.handles() == 1 && open.removed();
            return open.handles() == 1 ? null : new Open(open.handles() - 1, open.removed());
        });
        return last[0];
    }
}
