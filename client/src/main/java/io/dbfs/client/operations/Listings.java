package io.dbfs.client.operations;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.common.InodeId;
import org.jspecify.annotations.Nullable;

/** Caches pages of directory listings, without attributes, until the directory changes. Bounded; thread-safe. */
final class Listings {
    /** About 65,000 names of 32 bytes. */
    private static final long BYTES_MAX = 10 << 20;
    /** Overhead of an entry. */
    private static final int ENTRY_BYTES = 128;

    private final Cache<Key, Page> pages = Caffeine.newBuilder()
            .maximumWeight(BYTES_MAX)
            .weigher((Key key, Page page) -> bytes(page.content()))
            .executor(Runnable::run)
            .build();
    private final CacheValidity validity;

    private record Key(InodeId directory, long after) {}

    private record Page(DirectoryPage content, long stamp) {}

    Listings(CacheValidity validity) {
        this.validity = validity;
    }

    static int bytes(DirectoryPage page) {
        int bytes = ENTRY_BYTES;
        for (DirectoryEntry entry : page.entries()) {
            bytes += ENTRY_BYTES + entry.name().length();
        }
        return bytes;
    }

    /** Invalidates a directory changed by this mount. */
    void changed(InodeId directory) {
        validity.names().changed(InvalidationTable.listingKey(directory));
    }

    /** The cached page of entries after a cookie; null if it is not cached or no longer valid. */
    @Nullable
    DirectoryPage get(InodeId directory, long after) {
        Page page = pages.getIfPresent(new Key(directory, after));
        return page != null && validity.isListingValid(directory, page.stamp()) ? page.content() : null;
    }

    /** Caches what the supernode returned to a request made at {@code stamp}. */
    void update(InodeId directory, long after, DirectoryPage page, long stamp) {
        if (validity.isListingValid(directory, stamp)) {
            pages.put(new Key(directory, after), new Page(page.withoutIdentities(), stamp));
        }
    }
}
