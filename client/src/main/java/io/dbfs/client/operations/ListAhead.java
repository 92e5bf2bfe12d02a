package io.dbfs.client.operations;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.DirectoryEntry;
import io.dbfs.client.model.DirectoryPage;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prefetches pages of listings in the background: the next page of a large directory, and the next directories of a
 * tree traversal. Each page needs a request to the supernode and then one to the clusters, so a traversal would
 * otherwise spend most of its time waiting.
 *
 * <p>A prefetched directory costs one credit, and a program earns credits by entering subdirectories in quick
 * succession. The waste is therefore proportional to the program's own work, and interactive browsing causes none.
 * Bounded; thread-safe.
 */
final class ListAhead {
    private static final Logger LOG = LoggerFactory.getLogger(ListAhead.class);

    /** The number of descents after which a traversal is assumed. */
    static final int DESCENTS_MIN = 4;

    /** A traversal is considered finished after a pause of this length. */
    static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    static final int CREDITS_PER_DESCENT = 2;
    private static final int CREDITS_MAX = 16;
    private static final int FETCHES_MAX = 4;
    private static final int DIRECTORIES_MAX = 4_096;

    /** Loads a page into the caches, unless it is there. */
    interface Loader {
        DirectoryPage load(Caller caller, InodeId directory, long after);
    }

    private record Key(InodeId directory, long after) {}

    private final Loader loader;
    private final Executor threads;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private final Map<Key, CompletableFuture<Void>> fetches = new HashMap<>();

    /** The subdirectories that were seen in listings and not entered yet. The value says whether one was fetched ahead. */
    @GuardedBy("this")
    private final Map<InodeId, Boolean> unentered = new HashMap<>();

    /** The directories are in depth-first order. Some may have been entered since they were added. */
    @GuardedBy("this")
    private final Deque<InodeId> upcoming = new ArrayDeque<>();

    @GuardedBy("this")
    private int descents;

    @GuardedBy("this")
    private int credits;

    @GuardedBy("this")
    private long listedNanos;

    ListAhead(Loader loader, Executor threads, LongSupplier nanoTime) {
        this.loader = loader;
        this.threads = threads;
        this.nanoTime = nanoTime;
        listedNanos = nanoTime.getAsLong();
    }

    /** Waits until a page is no longer being fetched ahead. The caches then decide whether it is valid. */
    void await(InodeId directory, long after) {
        CompletableFuture<Void> fetch;
        synchronized (this) {
            fetch = fetches.get(new Key(directory, after));
        }
        if (fetch == null) {
            return;
        }
        ThreadOperation operation = ThreadOperation.current();
        operation.waitFor("a listing that is being fetched ahead", null);
        try {
            fetch.join();
        } finally {
            operation.proceed();
        }
    }

    synchronized boolean isTraversing() {
        return descents >= DESCENTS_MIN && nanoTime.getAsLong() - listedNanos <= PAUSE_NANOS;
    }

    /** Called when a program has reached the middle of a page that is not the last one. */
    synchronized void continues(Caller caller, InodeId directory, DirectoryPage page) {
        Key next =
                new Key(directory, page.entries().get(page.entries().size() - 1).cookie());
        if (fetches.size() < FETCHES_MAX && !fetches.containsKey(next)) {
            start(caller, next);
        }
    }

    /** Called when a program has received a page. */
    synchronized void listed(Caller caller, InodeId directory, DirectoryPage page) {
        long now = nanoTime.getAsLong();
        if (now - listedNanos > PAUSE_NANOS) {
            descents = 0;
            credits = 0;
            unentered.clear();
            upcoming.clear();
        }
        listedNanos = now;
        if (unentered.remove(directory) != null && ++descents >= DESCENTS_MIN) {
            credits = Math.min(credits + CREDITS_PER_DESCENT, CREDITS_MAX);
        }
        addSubdirectories(page);
        fetchUpcoming(caller);
    }

    private synchronized void addSubdirectories(DirectoryPage page) {
        List<DirectoryEntry> entries = page.entries();
        for (int i = entries.size() - 1; i >= 0; i--) {
            DirectoryEntry entry = entries.get(i);
            if (entry.type() == InodeType.DIRECTORY && unentered.putIfAbsent(entry.inode(), false) == null) {
                upcoming.addFirst(entry.inode());
            }
        }
        if (unentered.size() > DIRECTORIES_MAX || upcoming.size() > DIRECTORIES_MAX) {
            while (upcoming.size() > DIRECTORIES_MAX / 2) {
                upcoming.removeLast();
            }
            unentered.keySet().retainAll(new HashSet<>(upcoming));
        }
    }

    private synchronized void fetchUpcoming(Caller caller) {
        while (credits > 0 && fetches.size() < FETCHES_MAX && !upcoming.isEmpty()) {
            Key first = new Key(upcoming.removeFirst(), 0);
            if (!fetches.containsKey(first) && unentered.replace(first.directory(), false, true)) {
                credits--;
                start(caller, first);
            }
        }
    }

    private synchronized void start(Caller caller, Key page) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        fetches.put(page, done);
        try {
            threads.execute(() -> fetch(caller, page, done));
        } catch (RejectedExecutionException closing) {
            fetches.remove(page);
        }
    }

    private void fetch(Caller caller, Key key, CompletableFuture<Void> done) {
        DirectoryPage page = null;
        try {
            page = loader.load(caller, key.directory(), key.after());
        } catch (FsException e) {
            // The program gets the error from its own request, if it makes one.
            LOG.debug("{} is not listed ahead: {}", key.directory(), e.getMessage());
        } finally {
            fetched(caller, key, page);
            done.complete(null);
        }
    }

    private synchronized void fetched(Caller caller, Key key, @Nullable DirectoryPage page) {
        fetches.remove(key);
        if (page != null) {
            addSubdirectories(page);
            fetchUpcoming(caller);
        }
    }
}
