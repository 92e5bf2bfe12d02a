package io.dbfs.search;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.changes.GroupLogs;
import io.dbfs.search.feed.ClusterContents;
import io.dbfs.search.feed.IndexFeed;
import io.dbfs.search.index.NameStore;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.lucene.store.Directory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the index of this process open and up to date, on a thread of its own. Whatever goes wrong, nobody else notices: the index is
 * opened again later, and built anew if it is damaged or has missed something. Thread-safe.
 */
public final class IndexKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexKeeper.class);
    /** A search that waits for a change gets it after this long. */
    private static final long TICK_MILLIS = 200;
    /** Between steps that no search waits for: each writes a part of the index, for one change as for a thousand. */
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long CLOSE_SECONDS = 10;

    private final ReplicatedGroup names;
    private final Storage storage;
    private final TimeSource time;
    private final GroupLogs groups;
    private final ClusterContents contents;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("search-index"));
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("search-logs"));
    private volatile Optional<Opened> opened = Optional.empty();
    private volatile boolean closed;
    /** When the index last had all changes. */
    private volatile long currentNanos;
    /** Used by the thread. */
    private Optional<Long> failedAt = Optional.empty();

    /** When the last step began. Used by the thread. */
    private long steppedNanos;

    /** An index that is open. */
    record Opened(NameStore store, IndexFeed feed) {}

    /** Where the index is stored. */
    @FunctionalInterface
    public interface Storage {
        /** Opens the place; the index closes it. */
        Directory open() throws IOException;
    }

    /**
     * Does not take ownership of the group and the channels.
     *
     * @param supernodes host:port of each supernode process
     */
    public IndexKeeper(
            ReplicatedGroup names,
            Supplier<List<String>> supernodes,
            Channels channels,
            Storage storage,
            TimeSource time) {
        this.names = names;
        this.storage = storage;
        this.time = time;
        currentNanos = time.monotonicNanos();
        steppedNanos = currentNanos - STEP_NANOS;
        groups = new GroupLogs(supernodes, channels, timer);
        contents = new ClusterContents(groups, channels, time.monotonic());
    }

    /** Begins to work. */
    public void start() {
        Future<?> unused = thread.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Registers the metrics of the index. */
    public void describe(Metrics metrics) {
        metrics.gauge(
                "dbfs_search_lag_seconds",
                "Time since the search index of this process was last up to date.",
                () -> (time.monotonicNanos() - currentNanos) / 1e9);
    }

    /** The index, if it is open. */
    Optional<Opened> opened() {
        return opened;
    }

    TimeSource time() {
        return time;
    }

    GroupLogs groups() {
        return groups;
    }

    private void tick() {
        if (closed || (failedAt.isPresent() && time.monotonicNanos() - failedAt.get() < RETRY_NANOS)) {
            return;
        }
        try {
            IndexFeed feed = open().feed;
            if (feed.isComplete() && !feed.isAwaited() && time.monotonicNanos() - steppedNanos < STEP_NANOS) {
                return;
            }
            steppedNanos = time.monotonicNanos();
            while (feed.step() && !closed) {
                // There is more.
            }
            if (feed.isComplete()) {
                currentNanos = time.monotonicNanos();
            }
            failedAt = Optional.empty();
        } catch (FsException e) {
            if (e.errno() == Errno.ERANGE || e.errno() == Errno.ESTALE) {
                LOG.info("the search index has missed changes and is being rebuilt: {}", e.getMessage());
                discard();
            } else {
                LOG.debug("the search index waits: {}", e.getMessage());
            }
        } catch (NotLeaderException e) {
            LOG.debug("the search index waits for the state of this process", e);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failed(e);
        }
    }

    private void failed(Throwable failure) {
        if (closed) {
            return;
        }
        LOG.warn(
                "the search index failed and will be reopened in {} s",
                TimeUnit.NANOSECONDS.toSeconds(RETRY_NANOS),
                failure);
        if (opened.isEmpty() || failedAt.isPresent()) {
            // It cannot be opened, or has failed twice in a row.
            discard();
        } else {
            closeIndex();
        }
        failedAt = Optional.of(time.monotonicNanos());
    }

    private Opened open() throws IOException {
        if (opened.isEmpty()) {
            NameStore store = new NameStore(storage.open());
            opened = Optional.of(new Opened(store, new IndexFeed(names, groups, contents, store, time, () -> closed)));
        }
        return opened.get();
    }

    private void closeIndex() {
        opened.ifPresent(index -> {
            opened = Optional.empty();
            index.feed.close();
            try {
                index.store.close();
            } catch (IOException | RuntimeException e) {
                LOG.info("closing the search index: {}", e.toString());
            }
        });
    }

    /** The next tick builds a new one. */
    private void discard() {
        closeIndex();
        try (Directory directory = storage.open()) {
            for (String file : directory.listAll()) {
                directory.deleteFile(file);
            }
        } catch (IOException e) {
            LOG.warn("deleting the search index failed", e);
        }
    }

    /** Ends the work. What has not been committed is read again from the change logs by the next process. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        thread.execute(this::closeIndex);
        thread.shutdown();
        timer.shutdownNow();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("the search index has not closed within {} s", CLOSE_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
