package io.dbfs.client.operations;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.Handles;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.takeover.HandleRecords;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.fs.DirectorySink;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.ListingEnd;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Open directories by handle. Listings are fetched in pages with attributes, which fill the caches, so that stat(2) of every
 * entry after a listing needs no further request. Thread-safe; blocks.
 */
public final class Directories {
    private static final int PAGE_ENTRIES = 1_000;
    private static final HeapBudget.Use HANDLE = new HeapBudget.Use("open directory", 512, Errno.ENFILE);
    private static final long SELF_COOKIE = 1;
    private static final long PARENT_COOKIE = 2;
    private static final byte[] SELF = ".".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PARENT = "..".getBytes(StandardCharsets.US_ASCII);

    private final NamesClient names;
    private final NameCaches caches;
    private final AttributeService stats;
    private final Consumer<InodeId> orphanClosed;
    private final OpenDirectories open = new OpenDirectories();
    private final Handles<DirectoryHandle> handles;
    private final HeapBudget budget;
    private final ListAhead ahead;
    private final ReopenedListings reopened;

    /** An open directory with its current page, which is fetched again if it was evicted. Thread-safe: pages are immutable. */
    private static final class DirectoryHandle {
        private final Runnable sync;
        private final HeapBudget.Evictable memory;
        private volatile Page page = Page.NONE;

        /** The page whose successor was requested. */
        private volatile long continued = -1;

        /** Null until the first read. */
        private volatile @Nullable ListingEnd end;

        DirectoryHandle(Runnable sync, HeapBudget budget) {
            this.sync = sync;
            this.memory = budget.evictable(this::dropPage);
        }

        synchronized void keep(Page current) {
            page = current;
            memory.resize(Listings.bytes(current.listing()));
        }

        synchronized void dropPage() {
            page = Page.NONE;
            memory.resize(0);
        }
    }

    /** The entries after cookie {@code after}, in the order of cookies, with attributes for each or for none. */
    private record Page(long after, DirectoryPage listing, List<Attributes> attributes) {
        static final Page NONE =
                new Page(-1, new DirectoryPage(InodeId.ROOT, List.of(), List.of(), /* end= */ false, 0), List.of());

        /**
         * Returns the page to keep for the next read. It omits the attributes, because programs may have changed the
         * files by then.
         */
        Page withoutAttributes() {
            return new Page(after, listing, List.of());
        }

        /** Whether the page has the entry after {@code cookie}, or there is none. */
        boolean continuesFrom(long cookie) {
            List<DirectoryEntry> entries = listing.entries();
            return after >= 0
                    && cookie >= after
                    && (listing.end()
                            || (!entries.isEmpty()
                                    && cookie < entries.get(entries.size() - 1).cookie()));
        }
    }

    public Directories(
            NamesClient names,
            NameCaches caches,
            AttributeService stats,
            HeapBudget budget,
            Executor background,
            HandleRecords records,
            Consumer<InodeId> orphanClosed) {
        this.ahead = new ListAhead(this::loadAhead, background, caches::nowNanos);
        this.reopened = new ReopenedListings(caches::nowNanos);
        this.budget = budget;
        this.handles = new Handles<>(budget, HANDLE, records);
        this.names = names;
        this.caches = caches;
        this.stats = stats;
        this.orphanClosed = orphanClosed;
    }

    /** Sends no request: if this is no directory any more, listing it fails. */
    public HandleId open(Caller caller, InodeId directory) {
        return handles.opening(caller, memory -> {
            open.opened(directory);
            return handles.add(
                    caller.intent(),
                    new DirectoryHandle(names.syncOf(directory), budget),
                    memory,
                    HandleRecords.Target.directory(directory));
        });
    }

    /** Continues a handle of an earlier daemon. The position of a listing is the kernel's cookie, so no page is needed. */
    public void restore(HandleRecords.Inherited inherited) {
        InodeId directory = inherited.target().inode();
        handles.restore(
                inherited,
                () -> {
                    open.opened(directory);
                    return new DirectoryHandle(
                            names.syncOfInherited(directory, inherited.record().order()), budget);
                },
                handle -> release(directory, handle));
    }

    /** See {@link NamesClient#syncOf}. */
    public void fsync(HandleId handle) {
        handles.get(handle).sync.run();
    }

    public void release(InodeId directory, HandleId handle) {
        DirectoryHandle closed = handles.remove(handle);
        if (closed == null) {
            return;
        }
        closed.dropPage();
        if (open.closed(directory)) {
            orphanClosed.accept(directory);
        }
    }

    /**
     * Called when the inode's last link was removed. Returns whether it is a directory that is open here, whose attributes must
     * be kept until its last close.
     */
    public boolean holds(InodeId removed) {
        return open.removed(removed);
    }

    public void read(Caller caller, InodeId directory, HandleId id, long cookie, DirectorySink sink) {
        DirectoryHandle handle = handles.get(id);
        try {
            list(caller, directory, handle, cookie, sink);
            stats.wasRead(directory);
        } catch (FsException e) {
            // A removed directory that is still open has no entries, not even "." and "..".
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
        }
    }

    private void list(Caller caller, InodeId directory, DirectoryHandle handle, long cookie, DirectorySink sink) {
        ListingEnd end = sink.end().orElseGet(() -> end(directory, handle, cookie));
        long after = cookie <= PARENT_COOKIE ? 0 : cookie;
        // Offset 0 starts a new listing, because rewinddir(3) must show recent changes.
        Page kept = handle.page;
        Page page = cookie != 0 && kept.continuesFrom(after) ? kept : load(caller, directory, handle, after);
        end.setIfUnknown(page.listing().lastCookie());
        if (cookie != 0 && !page.listing().end() && handle.continued != page.after() && caches.keepsListings()) {
            handle.continued = page.after();
            ahead.continues(caller, directory, page.listing());
        }
        if (!offerDots(directory, page.listing().parent(), cookie, sink)) {
            return;
        }
        while (true) {
            for (int i = 0; i < page.listing().entries().size(); i++) {
                DirectoryEntry entry = page.listing().entries().get(i);
                if (end.excludes(entry.cookie())) {
                    return;
                }
                if (entry.cookie() > after) {
                    EntryName name = new EntryName(directory, entry.name());
                    Optional<FileSystem.Entry> known = page.attributes().isEmpty()
                            ? caches.cachedForKernel(name, entry.inode())
                            : Optional.of(
                                    caches.forKernel(name, page.attributes().get(i)));
                    if (!sink.offer(entry.name().toBytes(), entry.inode(), entry.type(), entry.cookie(), known)) {
                        return;
                    }
                    after = entry.cookie();
                }
            }
            if (page.listing().end()) {
                return;
            }
            page = load(caller, directory, handle, after);
        }
    }

    private ListingEnd end(InodeId directory, DirectoryHandle handle, long cookie) {
        ListingEnd end = handle.end;
        if (cookie == 0) {
            reopened.started(directory);
            end = new ListingEnd();
        } else if (end == null) {
            end = reopened.continued(directory, cookie);
        }
        handle.end = end;
        return end;
    }

    private static boolean offerDots(InodeId directory, InodeId parent, long cookie, DirectorySink sink) {
        if (cookie < SELF_COOKIE && !sink.offer(SELF, directory, InodeType.DIRECTORY, SELF_COOKIE, Optional.empty())) {
            return false;
        }
        return cookie >= PARENT_COOKIE
                || sink.offer(PARENT, parent, InodeType.DIRECTORY, PARENT_COOKIE, Optional.empty());
    }

    private Page load(Caller caller, InodeId directory, DirectoryHandle handle, long after) {
        ahead.await(directory, after);
        Page page = cachedPage(directory, after);
        if (page == null) {
            page = fetchPage(caller, directory, after);
        }
        handle.keep(page.withoutAttributes());
        budget.evictExcess();
        if (caches.keepsListings()) {
            ahead.listed(caller, directory, page.listing());
        }
        return page;
    }

    private DirectoryPage loadAhead(Caller caller, InodeId directory, long after) {
        Page cached = cachedPage(directory, after);
        return (cached != null ? cached : fetchPage(caller, directory, after)).listing();
    }

    /** A page from the cache; null if it is not cached, or an entry was deleted in the meantime. */
    private @Nullable Page cachedPage(InodeId directory, long after) {
        DirectoryPage listing = caches.listing(directory, after);
        if (listing == null) {
            return null;
        }
        List<Identity> inodes = new ArrayList<>(listing.entries().size());
        for (Identity inode : stats.identities(
                listing.entries().stream().map(DirectoryEntry::inode).toList())) {
            if (inode == null) {
                return null;
            }
            inodes.add(inode);
        }
        return page(directory, after, listing, inodes);
    }

    private Page fetchPage(Caller caller, InodeId directory, long after) {
        long stamp = caches.stamp();
        DirectoryPage listing = names.readDirectory(caller, directory, after, PAGE_ENTRIES);
        List<Identity> inodes = caches.listed(directory, after, listing, stamp);
        return page(directory, after, listing.withoutIdentities(), inodes);
    }

    private Page page(InodeId directory, long after, DirectoryPage listing, List<Identity> inodes) {
        boolean postponed = after == 0 && listing.end() && ahead.isTraversing() && stats.tryPostpone(directory, inodes);
        return new Page(after, listing, postponed ? List.of() : stats.of(inodes));
    }

    /** Counts handles of open directories and tracks which of these were removed. Thread-safe. */
    private static final class OpenDirectories {
        private final ConcurrentMap<InodeId, Open> directories = new ConcurrentHashMap<>();

        private record Open(int handles, boolean removed) {}

        void opened(InodeId directory) {
            directories.merge(
                    directory,
                    new Open(1, /* removed= */ false),
                    (open, one) -> new Open(open.handles() + 1, open.removed()));
        }

        /** Called when a directory was removed. Returns whether it is open here; {@link #closed} then reports its last close. */
        boolean removed(InodeId directory) {
            return directories.computeIfPresent(directory, (key, open) -> new Open(open.handles(), /* removed= */ true))
                    != null;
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

    /**
     * The ends of listings that continue on a new handle, as those of an NFS server do for each page.
     *
     * <p>Such listings cannot be distinguished, so those of one directory share an end. It is forgotten whenever
     * another listing of the directory starts, and is therefore never older than a listing that started on this mount.
     * Forgetting an end only extends a listing.
     *
     * <p>The end is not encoded in the offsets, because NFS caches need stable ones, and 32-bit programs need small
     * ones. Thread-safe.
     */
    private static final class ReopenedListings {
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
}
