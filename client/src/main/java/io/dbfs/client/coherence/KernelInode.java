package io.dbfs.client.coherence;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tracks what the kernel may have cached of an inode that other mounts change, so that it gets no notice without need. A new
 * instance assumes that everything is cached. Thread-safe.
 */
final class KernelInode {
    /** The shortest time between two notices that only memory mappings need. */
    static final Duration PAGE_NOTICE_PERIOD = Duration.ofMillis(100);

    /** The first reply after a notice may have been requested before it. */
    private static final int REPLIES_WITH_NEW_PERMISSIONS = 2;

    /** The last notice about the attributes; null if the kernel has been allowed to cache them since. */
    private @Nullable CompletableFuture<Void> invalidation;

    private long uncachedUntilNanos;
    private int repliesToProtect;
    private boolean reported = true;
    private boolean hasPages = true;
    private boolean hasStalePages;
    private long nextPageNoticeNanos;

    KernelInode(long nowNanos) {
        this.uncachedUntilNanos = nowNanos;
        this.nextPageNoticeNanos = nowNanos;
    }

    /** The root of a new mount, which has mode 0 in the kernel until it accepts a reply. */
    static KernelInode newRoot(long nowNanos) {
        KernelInode root = new KernelInode(nowNanos);
        root.invalidation = CompletableFuture.completedFuture(null);
        root.repliesToProtect = REPLIES_WITH_NEW_PERMISSIONS;
        root.reported = false;
        return root;
    }

    /** Records a change. Returns {@code notice} if that has to be sent, or else the earlier notice that covers the change. */
    synchronized CompletableFuture<Void> changed(CompletableFuture<Void> notice, long untilNanos) {
        if (untilNanos - uncachedUntilNanos > 0) {
            uncachedUntilNanos = untilNanos;
        }
        if (invalidation == null) {
            invalidation = notice;
        }
        return invalidation;
    }

    /** As {@link #changed}. No earlier notice covers this change, because the kernel caches ACLs without a timeout. */
    synchronized CompletableFuture<Void> permissionsChanged(CompletableFuture<Void> notice, long untilNanos) {
        repliesToProtect = REPLIES_WITH_NEW_PERMISSIONS;
        if (reported) {
            invalidation = null;
        }
        return changed(notice, untilNanos);
    }

    /** Counts a reply, and returns whether it may be the one from which the kernel learns the permissions. */
    synchronized boolean reportsPermissions() {
        boolean reports = repliesToProtect > 0;
        repliesToProtect = Math.max(0, repliesToProtect - 1);
        return reports;
    }

    /** Records a reply with attributes that are valid for this long, and returns how long the kernel may cache them. */
    synchronized long cacheableNanos(long validNanos, long nowNanos) {
        reported = true;
        if (validNanos == 0 || nowNanos - uncachedUntilNanos < 0) {
            return 0;
        }
        invalidation = null;
        return validNanos;
    }

    synchronized void pagesUsed() {
        hasPages = true;
    }

    /** Records a remote change of the contents. Returns the delay of its notice; empty if it needs none of its own. */
    synchronized Optional<Duration> pagesChanged(long nowNanos) {
        if (!hasPages || hasStalePages) {
            return Optional.empty();
        }
        hasStalePages = true;
        return Optional.of(Duration.ofNanos(Math.max(0, nextPageNoticeNanos - nowNanos)));
    }

    synchronized boolean hasStalePages() {
        return hasStalePages;
    }

    /** Leaves the stale pages to the notice of the next change. */
    synchronized void pageNoticeFailed() {
        hasStalePages = false;
    }

    /** Called before a notice about all pages. */
    synchronized void droppingPages(long nowNanos) {
        hasPages = false;
        hasStalePages = false;
        nextPageNoticeNanos = nowNanos + PAGE_NOTICE_PERIOD.toNanos();
    }
}
