package io.dbfs.client.operations;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.EntryName;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches complete sets of names per directory, so that lookups of missing names need no request. Such lookups are frequent: the
 * kernel looks up the name of each file before it is created, and compilers search one include directory after another.
 *
 * <p>A directory is listed, page by page, after enough lookups of missing names. Only hashes of the names are kept, and none is
 * removed: a collision or a deleted name costs a request, but an existing name is never reported as missing. Names created by
 * this mount are added before the request. When another mount creates a name, the supernode first waits until this mount has
 * applied the invalidation. Bounded; thread-safe; blocks while it lists.
 */
final class DirectoryCompletenessCache {
    /** Limit over all directories; a name takes about 50 bytes. */
    static final int NAMES_MAX = 1 << 17;
    /** Larger directories are not cached. */
    static final int NAMES_OF_DIRECTORY_MAX = NAMES_MAX / 2;

    private static final int DIRECTORIES_MAX = 4_096;
    private static final int PAGE_ENTRIES = 1_000;
    /** This many lookups of missing names cost the supernode about as much as listing a page. */
    private static final int REFRESH_THRESHOLD = 16;
    /** Upper limit; the threshold doubles when other mounts invalidate the names before they were useful. */
    private static final int REFRESH_THRESHOLD_MAX = 1 << 14;

    private final NamesClient names;
    private final CacheValidity validity;

    /**
     * Least recently used first. Not a Caffeine cache, because a directory's weight grows with each name created in it, and all of
     * its state changes under one lock.
     */
    @GuardedBy("this")
    private final Map<InodeId, CachedNames> directories = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    @GuardedBy("this")
    private int hashCount;

    /** The names of a directory. Guarded by the outer object. */
    private static final class CachedNames {
        /** Hashes of names. Once {@code complete}, a name whose hash is not here does not exist. */
        final Set<Integer> names = new HashSet<>();

        int misses;
        int answers;
        int refreshThreshold = REFRESH_THRESHOLD;
        /** Whether listing has started, at {@code stamp}. */
        boolean started;

        boolean complete;
        boolean listing;
        /** Never listed. */
        boolean disabled;

        long stamp;
        long after;
    }

    /** The next page to list. */
    private record Page(CachedNames cached, long after, long subscriber) {}

    DirectoryCompletenessCache(NamesClient names, CacheValidity validity) {
        this.names = names;
        this.validity = validity;
    }

    /** Whether the name certainly does not exist. May list a page of the directory. */
    boolean lacks(EntryName entry) {
        InodeId directory = entry.parent();
        Page due = due(directory);
        if (due != null) {
            list(directory, due);
        }
        return isMissing(directory, entry.name());
    }

    private synchronized boolean isMissing(InodeId directory, Name name) {
        CachedNames cached = directories.get(directory);
        if (cached == null
                || !cached.complete
                || !isCurrent(directory, cached)
                || !validity.names().isAlive()) {
            return false;
        }
        boolean lacks = !cached.names.contains(name.hashCode());
        if (lacks) {
            cached.answers++;
        }
        return lacks;
    }

    /** Counts a lookup of a missing name. */
    synchronized void missed(InodeId directory) {
        cached(directory).misses++;
    }

    /** Makes a directory just created by this mount due for listing, because names are likely to be created in it. */
    synchronized void isNew(InodeId directory) {
        cached(directory).misses = REFRESH_THRESHOLD;
    }

    /** Adds a name created by this mount. Call it before and after the request, because listing may start in between. */
    synchronized void added(EntryName entry) {
        CachedNames cached = directories.get(entry.parent());
        if (cached != null && cached.started) {
            add(cached, entry.name());
            bound(entry.parent(), cached);
        }
    }

    /** Stops caching a directory, because a name may still appear from a request with an unknown outcome. */
    synchronized void disable(InodeId directory) {
        CachedNames cached = cached(directory);
        restart(cached);
        cached.disabled = true;
    }

    private synchronized @Nullable Page due(InodeId directory) {
        CachedNames cached = directories.get(directory);
        if (cached == null || cached.disabled || cached.listing) {
            return null;
        }
        if (cached.started && !isCurrent(directory, cached)) {
            cached.refreshThreshold = cached.answers >= cached.refreshThreshold
                    ? REFRESH_THRESHOLD
                    : Math.min(2 * cached.refreshThreshold, REFRESH_THRESHOLD_MAX);
            restart(cached);
        }
        long subscriber = validity.names().subscriber();
        if (cached.complete || cached.misses < cached.refreshThreshold || !validity.keepsEntries() || subscriber == 0) {
            return null;
        }
        if (!cached.started) {
            cached.started = true;
            cached.stamp = validity.names().stamp();
        }
        cached.misses = 0;
        cached.listing = true;
        return new Page(cached, cached.after, subscriber);
    }

    private void list(InodeId directory, Page page) {
        DirectoryPage reply = null;
        try {
            reply = names.readNames(directory, page.after(), PAGE_ENTRIES, page.subscriber());
        } finally {
            update(directory, page.cached(), reply);
        }
    }

    private synchronized void update(InodeId directory, CachedNames cached, @Nullable DirectoryPage reply) {
        cached.listing = false;
        if (reply == null || !cached.started) {
            return;
        }
        for (DirectoryEntry entry : reply.entries()) {
            add(cached, entry.name());
            cached.after = entry.cookie();
        }
        cached.complete = reply.end();
        bound(directory, cached);
    }

    private boolean isCurrent(InodeId directory, CachedNames cached) {
        return validity.areNamesComplete(directory, cached.stamp);
    }

    @GuardedBy("this")
    private CachedNames cached(InodeId directory) {
        CachedNames cached = directories.computeIfAbsent(directory, ignored -> new CachedNames());
        if (directories.size() > DIRECTORIES_MAX) {
            evictOldest();
        }
        return cached;
    }

    @GuardedBy("this")
    private void add(CachedNames cached, Name name) {
        if (cached.names.add(name.hashCode())) {
            hashCount++;
        }
    }

    @GuardedBy("this")
    private void bound(InodeId directory, CachedNames cached) {
        if (cached.names.size() > NAMES_OF_DIRECTORY_MAX) {
            disable(directory);
        }
        while (hashCount > NAMES_MAX) {
            evictOldest();
        }
    }

    @GuardedBy("this")
    private void evictOldest() {
        Iterator<CachedNames> oldest = directories.values().iterator();
        restart(oldest.next());
        oldest.remove();
    }

    /** Clears the names and listing state. */
    @GuardedBy("this")
    private void restart(CachedNames cached) {
        hashCount -= cached.names.size();
        cached.names.clear();
        cached.started = false;
        cached.complete = false;
        cached.answers = 0;
        cached.after = 0;
    }
}
