package io.dbfs.client.inode;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.model.FileExtents;
import io.dbfs.common.InodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches extents and inline bytes of files that were opened, each for one version, so that reopening an unchanged file needs no
 * request. Bounded by bytes; thread-safe.
 */
final class ContentMaps {
    private static final long BYTES_MAX = 8 << 20;
    /** Approximate overhead of an entry. */
    private static final int ENTRY_BYTES = 300;
    /** Approximate size of an extent without inline bytes. */
    private static final int EXTENT_BYTES = 200;

    /**
     * The oldest entry comes first. A Caffeine cache would reject prefetched entries in favour of entries that were
     * used once.
     */
    @GuardedBy("this")
    private final Map<InodeId, FileExtents> maps = new LinkedHashMap<>();

    @GuardedBy("this")
    private long bytes;

    private static int weight(FileExtents map) {
        return Math.toIntExact(ENTRY_BYTES + (long) EXTENT_BYTES * map.extents().size() + map.inlineBytes());
    }

    /** The extents of this version; null when they are not cached. */
    @Nullable
    synchronized FileExtents get(InodeId inode, long version) {
        FileExtents cached = maps.get(inode);
        return cached != null && cached.attributes().version() == version ? cached : null;
    }

    synchronized void put(InodeId inode, FileExtents map) {
        forget(inode);
        maps.put(inode, map);
        bytes += weight(map);
        while (bytes > BYTES_MAX) {
            forget(maps.keySet().iterator().next());
        }
    }

    /** Drops the extents, because a chunk has moved. */
    synchronized void forget(InodeId inode) {
        FileExtents dropped = maps.remove(inode);
        bytes -= dropped == null ? 0 : weight(dropped);
    }

    synchronized void clear() {
        maps.clear();
        bytes = 0;
    }
}
