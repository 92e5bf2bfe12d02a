package io.dbfs.client.operations;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.contents.WriteLimits;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.common.InodeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the extents and inline contents of the files that follow an opened one in its directory's cached listing, so that {@code cp -r}
 * and {@code grep -r} need one request for many files.
 *
 * <p>Each file fetched ahead costs one credit, and earns several if it is opened. So the window grows while it is of use, and a program
 * that opens files at random wastes at most one for each of its own. Bounded; thread-safe; blocks while it fetches.
 */
final class OpenAhead {
    /** Prefetching fewer files is not worth a larger reply. */
    private static final int CREDITS_MIN = 4;

    private static final int CREDITS_MAX = 2_048;
    private static final int CREDITS_PER_HIT = 8;
    private static final int WINDOW_FILES_MAX = 250;

    /** The windows of a dozen programs fit the cache of extents. */
    private static final int WINDOW_BYTES_MAX = 512 << 10;

    private static final int DIRECTORIES_MAX = 1_024;

    private final NameCaches caches;
    private final AttributeService stats;

    /** Maps each directory to the cookie before the page that contained the last opened file. */
    private final Cache<InodeId, Long> pages = Caffeine.newBuilder()
            .maximumSize(DIRECTORIES_MAX)
            .executor(Runnable::run)
            .build();

    /** Fetched ahead and not opened yet, oldest first. */
    @GuardedBy("this")
    private final Set<InodeId> unopened = new LinkedHashSet<>();

    @GuardedBy("this")
    private int credits;

    OpenAhead(NameCaches caches, AttributeService stats) {
        this.caches = caches;
        this.stats = stats;
    }

    /** The extents of a file that is being opened; null if the caller has to fetch them. Fails like a request to its cluster. */
    @Nullable
    FileExtents map(Identity file) {
        FileExtents cached = stats.certainMap(file.inode());
        if (cached != null) {
            hit(file.inode());
            return cached;
        }
        int affordable = missed();
        List<InodeId> window = affordable < CREDITS_MIN ? List.of() : window(file, affordable);
        if (window.size() <= 1) {
            return null;
        }
        spend(window.subList(1, window.size()));
        if (!stats.readAhead(file.home(), window)) {
            pause();
        }
        return stats.certainMap(file.inode());
    }

    private synchronized void hit(InodeId file) {
        if (unopened.remove(file)) {
            credits = Math.min(credits + CREDITS_PER_HIT, CREDITS_MAX);
        }
    }

    /** Returns how many files may be fetched ahead. */
    private synchronized int missed() {
        credits = Math.min(credits + 1, Math.max(credits, CREDITS_MIN));
        return Math.min(credits, WINDOW_FILES_MAX);
    }

    /** Suspends prefetching. Clusters return no prefetched extents for large files or to mounts of an export. */
    private synchronized void pause() {
        credits -= WINDOW_FILES_MAX;
    }

    private synchronized void spend(List<InodeId> files) {
        credits -= files.size();
        unopened.addAll(files);
        while (unopened.size() > CREDITS_MAX) {
            unopened.remove(unopened.iterator().next());
        }
    }

    /**
     * Returns the file and further files of the same cluster, so that another cluster's outage cannot delay the open.
     */
    private List<InodeId> window(Identity file, int othersMax) {
        List<InodeId> window = new ArrayList<>(List.of(file.inode()));
        long bytes = 0;
        for (DirectoryEntry entry : following(file.inode())) {
            if (window.size() > othersMax || bytes >= WINDOW_BYTES_MAX) {
                break;
            }
            ContentsAttributes contents = stats.lackingMap(entry.inode(), file.home());
            if (contents != null && contents.sizeBytes() > 0) {
                window.add(entry.inode());
                // A longer file is stored in chunks, and only their placements are fetched.
                bytes += contents.sizeBytes() <= WriteLimits.INLINE_BYTES ? contents.sizeBytes() : 0;
            }
        }
        return window;
    }

    /** The rest of the file's page, if that is the first one of its directory, the one used last, or the one after that. */
    private List<DirectoryEntry> following(InodeId file) {
        List<EntryName> names = caches.namesOf(file);
        if (names.isEmpty()) {
            return List.of();
        }
        InodeId directory = names.get(names.size() - 1).parent();
        long last = pages.asMap().getOrDefault(directory, 0L);
        List<DirectoryEntry> used = page(directory, last);
        long next = used.isEmpty() ? 0 : used.get(used.size() - 1).cookie();
        for (long after : new long[] {last, next, 0}) {
            List<DirectoryEntry> entries = page(directory, after);
            for (int i = 0; i < entries.size(); i++) {
                if (entries.get(i).inode().equals(file)) {
                    pages.put(directory, after);
                    return entries.subList(i + 1, entries.size());
                }
            }
        }
        return List.of();
    }

    private List<DirectoryEntry> page(InodeId directory, long after) {
        DirectoryPage page = caches.listing(directory, after);
        return page == null ? List.of() : page.entries();
    }
}
