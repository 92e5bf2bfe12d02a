package io.dbfs.search;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an index of this process open and up to date, on its own thread. A failure does not affect the rest of the
 * process: the index is reopened later, and is rebuilt if it is damaged or has missed changes. Thread-safe.
 */
public final class IndexRunner<I extends InodeIndex> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexRunner.class);
    /** A query that waits for a change gets it after this long. */
    private static final long TICK_MILLIS = 200;

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long CLOSE_SECONDS = 10;

    private final ReplicatedGroup names;
    private final String kind;
    private final String name;
    private final Storage<I> storage;
    private final BooleanSupplier urgent;
    private final TimeSource time;
    private final GroupLogs groups;
    private final ClusterContents contents;
    private final ScheduledExecutorService thread;
    private final ScheduledExecutorService timer;
    private volatile Optional<Opened<I>> opened = Optional.empty();
    private volatile boolean closed;
    /** When the index last had all changes. */
    private volatile long currentNanos;
    /** Used by the thread. */
    private Optional<Long> failedAt = Optional.empty();

    /** Used by the thread. */
    private final IndexPace pace;

    /** An index that is open. */
    public record Opened<I>(I index, IndexFeed feed) {}

    /** Where the index is stored. */
    public interface Storage<I> {
        /** Opens the index, which is empty at first. */
        I open(ClusterContents contents) throws IOException;

        /** Deletes the closed index. */
        void delete() throws IOException;
    }

    /**
     * Does not take ownership of the group and the channels.
     *
     * @param kind "search" or "usage"
     * @param supernodes host:port of each supernode process
     * @param urgent whether every change is wanted as soon as possible
     */
    public IndexRunner(
            String kind,
            ReplicatedGroup names,
            Supplier<List<String>> supernodes,
            Channels channels,
            Storage<I> storage,
            BooleanSupplier urgent,
            TimeSource time) {
        this.kind = kind;
        this.name = kind + " index";
        this.urgent = urgent;
        this.thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(kind + "-index"));
        this.timer = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(kind + "-logs"));
        this.names = names;
        this.storage = storage;
        this.time = time;
        currentNanos = time.monotonicNanos();
        pace = new IndexPace(time.monotonic());
        groups = new GroupLogs(supernodes, channels, timer);
        contents = new ClusterContents(groups, channels, time.monotonic());
    }

    public void start() {
        Future<?> _ = thread.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Registers the metrics of the index. */
    public void describe(Metrics metrics) {
        metrics.gauge(
                "dbfs_" + kind + "_lag_seconds",
                "Time since the " + name + " of this process was last up to date.",
                () -> (time.monotonicNanos() - currentNanos) / 1e9);
    }

    /** The index, if it is open. */
    public Optional<Opened<I>> opened() {
        return opened;
    }

    public TimeSource time() {
        return time;
    }

    public GroupLogs groups() {
        return groups;
    }

    private void tick() {
        if (closed || (failedAt.isPresent() && time.monotonicNanos() - failedAt.get() < RETRY_NANOS)) {
            return;
        }
        try {
            IndexFeed feed = open().feed;
            if (feed.isComplete()
                    && !feed.isAwaited()
                    && !urgent.getAsBoolean()
                    && !feed.isFull()
                    && !pace.isDue(feed.activity())) {
                return;
            }
            pace.stepping();
            while (feed.step() && !closed) {
                // There is more.
            }
            if (feed.isComplete()) {
                currentNanos = time.monotonicNanos();
            }
            failedAt = Optional.empty();
        } catch (FsException e) {
            if (e.errno() == Errno.ERANGE || e.errno() == Errno.ESTALE) {
                LOG.info("the {} has missed changes and is being rebuilt: {}", name, e.getMessage());
                discard();
            } else {
                LOG.debug("the {} waits: {}", name, e.getMessage());
            }
        } catch (NotLeaderException e) {
            LOG.debug("the {} waits for the state of this process", name, e);
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failed(e);
        }
    }

    private void failed(Throwable failure) {
        if (closed) {
            return;
        }
        LOG.warn(
                "the {} failed and will be reopened in {} s",
                name,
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

    private Opened<I> open() throws IOException {
        if (opened.isEmpty()) {
            I index = storage.open(contents);
            opened = Optional.of(
                    new Opened<>(index, new IndexFeed(names, groups, contents, name, index, time, () -> closed)));
        }
        return opened.get();
    }

    private void closeIndex() {
        opened.ifPresent(index -> {
            opened = Optional.empty();
            index.feed.close();
            try {
                index.index.close();
            } catch (IOException | RuntimeException e) {
                LOG.info("closing the {}: {}", name, e.toString());
            }
        });
    }

    /** The next tick builds a new one. */
    private void discard() {
        closeIndex();
        try {
            storage.delete();
        } catch (IOException e) {
            LOG.warn("deleting the {} failed", name, e);
        }
    }

    /** Stops indexing. The next process reads uncommitted changes from the change logs again. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        groups.stop();
        // The streams of the change logs use the timer until the index is closed.
        thread.execute(this::closeIndex);
        thread.execute(timer::shutdownNow);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("the {} has not closed within {} s", name, CLOSE_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
