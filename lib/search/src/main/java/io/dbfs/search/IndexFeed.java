package io.dbfs.search;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.machine.changes.ChangeLogReader;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Change;
import io.dbfs.proto.ChangePosition;
import io.dbfs.rpc.leader.GroupLogs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds an index, and then follows all change logs. The logs say which inodes have changed; what they are now is read from the namespace
 * and the clusters. {@link #step} is called by one thread, everything else is thread-safe.
 */
public final class IndexFeed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFeed.class);
    /** The clocks of leaders differ, so writes from this long before the start of the build are indexed again. */
    private static final long CLOCK_DIFFERENCE_NANOS = TimeUnit.MINUTES.toNanos(10);
    /** The maximum number of changes that are indexed before they become visible. */
    private static final int BATCH = 10_000;

    private static final long COMMIT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ReplicatedGroup names;
    private final GroupLogs groups;
    private final ClusterContents contents;
    private final InodeIndex store;
    private final String name;
    private final TimeSource time;
    private final BooleanSupplier stops;
    private final ClusterChanges clusters;
    private final Rescan rescan;
    /** Taken from the logs and not indexed yet: a step that fails must not lose them. Used by the thread that steps. */
    private final Set<Long> changed = new LinkedHashSet<>();

    /** The log positions that correspond to {@link #changed}. */
    private final Map<Integer, ChangePosition> positions = new HashMap<>();

    private long committedAt;
    private long checkedAt;
    private boolean isCommitted = true;

    /** A build is attempted several times a second while the group has no leader, but is logged once. */
    private boolean hasBegunBuilding;

    @GuardedBy("this")
    private Optional<Positions> reached;

    /** Queries that wait for a change. */
    @GuardedBy("this")
    private int waiting;

    /**
     * Resumes from the positions of the store's last commit.
     *
     * @param name such as "search index", for messages
     * @param stops whether to cancel a build
     */
    IndexFeed(
            ReplicatedGroup names,
            GroupLogs groups,
            ClusterContents contents,
            String name,
            InodeIndex store,
            TimeSource time,
            BooleanSupplier stops) {
        this.names = names;
        this.groups = groups;
        this.contents = contents;
        this.store = store;
        this.time = time;
        this.stops = stops;
        this.name = name;
        clusters = new ClusterChanges(groups);
        rescan = new Rescan(store, contents, time.monotonic());
        committedAt = time.monotonicNanos();
        checkedAt = committedAt - CHECK_NANOS;
        Map<String, String> committed = store.committed();
        reached = committed.isEmpty() ? Optional.empty() : Optional.of(Positions.parse(committed));
    }

    /** Returns the log positions of the index, or nothing while it is being built. */
    synchronized Optional<Positions> reached() {
        return reached;
    }

    String name() {
        return name;
    }

    /** Whether the index has been built. */
    public boolean isComplete() {
        return reached().isPresent();
    }

    Failovers failovers() {
        return Failovers.read(names);
    }

    /** Whether the index may still have sizes from before a failover. */
    public boolean isRescanning() {
        return reached()
                .filter(at -> !at.includes(Positions.FAILOVERS, failovers().count()))
                .isPresent();
    }

    /** Returns whether a cluster has reported the sizes of all its files. */
    boolean isSized(int cluster) throws IOException {
        return store.unsized(cluster, 1).isEmpty();
    }

    /** Requests the missing sizes of a cluster's files in the next round, even if the last request has just failed. */
    void retrySizes(int cluster) {
        contents.expectAnswer(cluster);
    }

    private synchronized void reach(Positions positions) {
        reached = Optional.of(positions);
        notifyAll();
    }

    /**
     * Indexes the changes since the last call, and returns whether more are pending. The first call builds the index if
     * there is none.
     *
     * @throws FsException ERANGE or ESTALE if the index has missed changes and must be rebuilt
     */
    boolean step() throws IOException {
        Optional<Positions> before = reached();
        if (before.isEmpty()) {
            build();
            return false;
        }
        boolean more = readNames(before.get());
        if (changed.size() <= 2 * BATCH) {
            clusters.take(changed, positions);
        }
        if (time.monotonicNanos() - checkedAt >= CHECK_NANOS) {
            checkedAt = time.monotonicNanos();
            clusters.followAll(groups.groups(), before.get());
            addUnsized();
            changed.addAll(store.outdated());
        }
        if (!changed.isEmpty()) {
            index();
            store.refresh();
            changed.clear();
            isCommitted = false;
        }
        Positions after = before.get().with(positions);
        positions.clear();
        reach(after);
        Failovers failovers = failovers();
        if (!after.includes(Positions.FAILOVERS, failovers.count())) {
            Rescan.Progress progress = rescan.step(failovers);
            more |= progress == Rescan.Progress.RUNNING;
            if (progress == Rescan.Progress.DONE) {
                after = after.withFailovers(failovers.count());
                commit(after);
                reach(after);
            }
        }
        if (!isCommitted && time.monotonicNanos() - committedAt >= COMMIT_NANOS) {
            commit(after);
        }
        return more;
    }

    /** Returns whether there is more. */
    private boolean readNames(Positions from) {
        try (StateView view = names.view(KvStore.NEWEST)) {
            ChangePosition position = from.of(GroupLogs.NAMES).orElseThrow();
            if (view.index() <= position.getIndex()) {
                return false;
            }
            ChangeLogReader log = ChangeLogReader.of(view).orElseThrow();
            log.requireKept(position);
            long[] last = {view.index()};
            log.read(position.getIndex(), (index, changes) -> {
                changes.stream().map(Change::getInode).forEach(changed::add);
                if (changed.size() >= BATCH) {
                    last[0] = index;
                }
                return changed.size() < BATCH;
            });
            positions.put(
                    GroupLogs.NAMES, position.toBuilder().setIndex(last[0]).build());
            return last[0] < view.index();
        }
    }

    /** Clusters that did not answer may do so now. */
    private void addUnsized() throws IOException {
        for (int cluster : groups.groups()) {
            if (cluster != GroupLogs.NAMES && contents.isAvailable(cluster)) {
                changed.addAll(store.unsized(cluster, ClusterContents.FILES_MAX));
            }
        }
    }

    private void index() throws IOException {
        List<Long> all = new ArrayList<>(changed);
        for (int at = 0; at < all.size(); at += ClusterContents.FILES_MAX) {
            store.index(all.subList(at, Math.min(all.size(), at + ClusterContents.FILES_MAX)));
        }
    }

    private void build() throws IOException {
        Optional<ChangePosition> begin = beginning();
        if (begin.isEmpty()) {
            return;
        }
        if (!hasBegunBuilding) {
            hasBegunBuilding = true;
            LOG.info("building the {}", name);
        }
        long since = time.epochNanos() - CLOCK_DIFFERENCE_NANOS;
        groups.groups();
        long failovers = failovers().count();
        store.clear();
        Optional<Long> last = Optional.of(0L);
        while (last.isPresent()) {
            if (stops.getAsBoolean()) {
                return;
            }
            last = store.indexAfter(last.get());
        }
        store.refresh();
        Positions positions = Positions.since(since, begin.get()).withFailovers(failovers);
        commit(positions);
        reach(positions);
        LOG.info("the {} is complete", name);
    }

    /**
     * Returns the position of the namespace's log before a build, or nothing while the names of an earlier release are
     * not indexed.
     */
    private Optional<ChangePosition> beginning() {
        try (StateView view = names.view(KvStore.NEWEST)) {
            boolean complete = new NamesReader(view).index().progress().getComplete();
            return ChangeLogReader.of(view).filter(log -> complete).map(ChangeLogReader::newest);
        }
    }

    private void commit(Positions positions) throws IOException {
        store.commit(positions.toText());
        committedAt = time.monotonicNanos();
        isCommitted = true;
    }

    /** Waits until a change can be found. Returns whether it can. Blocks. */
    synchronized boolean await(int group, long index, long deadlineNanos) throws InterruptedException {
        waiting++;
        try {
            while (reached.isEmpty() || !reached.get().includes(group, index)) {
                long left = deadlineNanos - time.monotonicNanos();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            return true;
        } finally {
            waiting--;
        }
    }

    /** Returns a number that changes whenever one of the logs grows. */
    long activity() {
        try (StateView view = names.view(KvStore.NEWEST)) {
            return view.index() + clusters.replies();
        }
    }

    /** Whether the clusters' logs are not followed any further before the next {@link #step}. */
    boolean isFull() {
        return clusters.isFull();
    }

    /** Whether a query waits for the next {@link #step}. */
    synchronized boolean isAwaited() {
        return waiting > 0;
    }

    @Override
    public void close() {
        clusters.close();
    }
}
