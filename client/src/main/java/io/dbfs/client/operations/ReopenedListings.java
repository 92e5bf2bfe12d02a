package io.dbfs.client.operations;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ListingEnd;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The ends of listings that continue on a new handle, as those of an NFS server do for each page.
 *
 * <p>Such listings cannot be told apart, so those of one directory share an end. It is forgotten whenever another listing of the
 * directory starts, and is therefore never older than a listing that started on this mount. Forgetting an end only extends a listing.
 *
 * <p>The end is not encoded in the offsets, because NFS caches need stable ones, and 32-bit programs need small ones. Thread-safe.
 */
final class ReopenedListings {
    private static final int DIRECTORIES_MAX = 4_096;
    private static final Duration IDLE_MAX = Duration.ofMinutes(10);

    private final Cache<InodeId, ListingEnd> ends;

    ReopenedListings(LongSupplier nanoTime) {
        ends = Caffeine.newBuilder()
                .maximumSize(DIRECTORIES_MAX)
                .expireAfterAccess(IDLE_MAX)
                .ticker(nanoTime::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    /** Must be called before a listing reads its first page. */
    void started(InodeId directory) {
        ends.invalidate(directory);
    }

    /** Returns the end for a handle whose first read continues after {@code cookie}. */
    ListingEnd continued(InodeId directory, long cookie) {
        return ends.asMap()
                .compute(directory, (key, end) -> end == null || end.excludes(cookie) ? new ListingEnd() : end);
    }
}
