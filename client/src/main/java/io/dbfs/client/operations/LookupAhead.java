package io.dbfs.client.operations;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists a directory with attributes when a program looks up several of its names in a row, so that further lookups need
 * no request (like "statahead" in Lustre).
 *
 * <p>A further page of a large directory is read only if the previous one was used. Thread-safe; blocks while it lists.
 */
final class LookupAhead {
    private static final Logger LOG = LoggerFactory.getLogger(LookupAhead.class);
    /** The number of cache misses that trigger the first listing. */
    private static final int FIRST_MISSES = 3;

    private static final int PAGE_ENTRIES = 1_000;
    /** The next page is postponed unless this many entries of the previous one, or half of them, were looked up. */
    private static final int USED_MIN = 100;

    private static final int BACKOFF_FACTOR = 16;
    private static final int MISSES_MAX = 1 << 20;
    private static final int DIRECTORIES_MAX = 1_024;

    private final NamesClient names;
    private final NameCaches caches;
    private final AttributeService stats;
    private final Cache<InodeId, Walk> walks = Caffeine.newBuilder()
            .maximumSize(DIRECTORIES_MAX)
            .executor(Runnable::run)
            .build();

    LookupAhead(NamesClient names, NameCaches caches, AttributeService stats) {
        this.names = names;
        this.caches = caches;
        this.stats = stats;
    }

    /** Records a successful lookup in the directory that needed a request. */
    void missed(Caller caller, InodeId directory) {
        Walk walk = walks.get(directory, key -> new Walk());
        long after = walk.missed();
        if (after < 0) {
            return;
        }
        try {
            walk.listed(list(caller, directory, after));
        } catch (FsException e) {
            // A caller that may search a directory may be forbidden to list it.
            LOG.debug("{} is not listed ahead: {}", directory, e.getMessage());
            walk.failed();
        }
    }

    /** Records a lookup in the directory that was served from the cache. */
    void hit(InodeId directory) {
        Walk walk = walks.getIfPresent(directory);
        if (walk != null) {
            walk.hit();
        }
    }

    /** Caches the page after this cookie. */
    private DirectoryPage list(Caller caller, InodeId directory, long after) {
        long stamp = caches.stamp();
        DirectoryPage page = names.readDirectory(caller, directory, after, PAGE_ENTRIES);
        stats.of(caches.listed(directory, after, page, stamp));
        return page;
    }

    /** The lookups in one directory. */
    private static final class Walk {
        private int misses;
        private int missesWanted = FIRST_MISSES;
        private int hits = USED_MIN;
        private int hitsWanted = USED_MIN;
        /** The last entry that was listed. */
        private long after;

        private boolean listing;

        /** The cookie after which to list now; -1 if nothing is to be listed. */
        synchronized long missed() {
            if (listing || ++misses < missesWanted) {
                return -1;
            }
            if (hits < hitsWanted) {
                putOff();
                return -1;
            }
            listing = true;
            return after;
        }

        synchronized void hit() {
            hits++;
        }

        synchronized void listed(DirectoryPage page) {
            List<DirectoryEntry> entries = page.entries();
            after = page.end() ? 0 : entries.get(entries.size() - 1).cookie();
            hitsWanted = Math.max(FIRST_MISSES, Math.min(USED_MIN, entries.size() / 2));
            listing = false;
            misses = 0;
            hits = 0;
            missesWanted = FIRST_MISSES;
        }

        synchronized void failed() {
            listing = false;
            putOff();
        }

        private void putOff() {
            misses = 0;
            hits = USED_MIN;
            missesWanted = Math.min(missesWanted * BACKOFF_FACTOR, MISSES_MAX);
        }
    }
}
