package io.dbfs.client.coherence;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.common.InodeId;
import java.util.List;

/**
 * Tracks the contents' version of the kernel's cached pages of each file. Local writes are in those pages already, so this
 * mount's commits advance the version; commits of other mounts make the pages stale. Thread-safe.
 */
public final class KernelPages {
    private static final long FILES_MAX = 32_768;

    private final Cache<InodeId, Pages> versions =
            Caffeine.newBuilder().maximumSize(FILES_MAX).executor(Runnable::run).build();

    /**
     * @param opened whether the file was opened at this version, rather than written up to it
     * @param invalidation the removal of the pages from before the last change by another mount
     */
    private record Pages(long version, boolean opened, PageInvalidation invalidation) {}

    /** Whether the last open was at this version, so that the kernel probably has the pages that a reader wants. */
    public boolean wasOpenedAt(InodeId inode, long version) {
        Pages pages = versions.getIfPresent(inode);
        return pages != null && pages.opened() && pages.version() == version;
    }

    /** Records an open or a lock at {@code version}. The cached pages are valid only if the result is complete. */
    public PageInvalidation usedAt(InodeId inode, long version) {
        return versions.asMap()
                .compute(inode, (same, before) -> {
                    boolean unchanged = before != null && before.version() == version;
                    return new Pages(
                            version, /* opened= */ true, unchanged ? before.invalidation() : new PageInvalidation());
                })
                .invalidation();
    }

    /** As {@link #usedAt}, for a version that a commit of this mount may have raised meanwhile. */
    public PageInvalidation usedAtLeast(InodeId inode, long version) {
        Pages pages = versions.getIfPresent(inode);
        return pages != null && pages.version() >= version ? pages.invalidation() : usedAt(inode, version);
    }

    /** Marks the pages as stale at the next open, because they may contain data that was never committed. */
    public void lost(InodeId inode) {
        versions.invalidate(inode);
    }

    /** Marks the pages of all files as stale, and returns the files. */
    public List<InodeId> forgetAll() {
        List<InodeId> files = List.copyOf(versions.asMap().keySet());
        versions.invalidateAll(files);
        return files;
    }

    /** Records the version that this mount's own commit has created. */
    public void changed(InodeId inode, long version) {
        versions.asMap()
                .computeIfPresent(
                        inode,
                        (same, pages) -> pages.version() == version - 1
                                ? new Pages(version, /* opened= */ false, pages.invalidation())
                                : pages);
    }
}
