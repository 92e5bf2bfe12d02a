package io.dbfs.search;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.AwaitJournalsRequest;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.DescribeLogReply;
import io.dbfs.proto.DescribeLogRequest;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupLogs;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until an index has everything that was acknowledged before. Thread-safe. */
public final class Freshness {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_MILLIS = 100;

    /** How long {@link #probe} looks for the leader of a group. */
    private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time that a group which is down gets to show that it has recovered. */
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Logger LOG = LoggerFactory.getLogger(Freshness.class);

    /** How far an index has caught up with the groups. */
    public enum Progress {
        /** It lacks changes that a group has reported. */
        BEHIND,
        /** It will soon know more: a group may be electing a leader, or is being asked for file sizes. */
        PARTIAL,
        /** It has all changes, except for those of groups that are down. */
        COMPLETE
    }

    private final GroupOutages outages = new GroupOutages();
    private final GroupLogs groups;
    private final LeaderCalls leaders;
    private final LongSupplier nanoTime;

    public Freshness(GroupLogs groups, Channels channels, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.groups = groups;
        this.leaders = new LeaderCalls(groups, channels, nanoTime);
    }

    /**
     * Blocks until the index has caught up.
     *
     * @param deadlineNanos by the clock of this object
     * @throws FsException ETIMEDOUT if a group does not answer, or the index does not catch up
     */
    public void await(IndexFeed index, long deadlineNanos) throws InterruptedException, IOException {
        groups.refresh();
        awaitJournals(deadlineNanos);
        Failovers failovers = index.failovers();
        if (failovers.count() > 0 && !index.await(Positions.FAILOVERS, failovers.count(), deadlineNanos)) {
            throw new FsException(
                    Errno.ETIMEDOUT, "the " + index.name() + " is being updated after a failover; try again later");
        }
        for (int group : groups.groups()) {
            if (!failovers.standbys().contains(group)) {
                awaitLog(index, group, deadlineNanos);
            }
            while (!index.isSized(group)) {
                if (nanoTime.getAsLong() - deadlineNanos >= 0) {
                    throw new FsException(
                            Errno.ETIMEDOUT, groups.describe(group) + " did not report its file sizes in time");
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        }
    }

    private void awaitLog(IndexFeed index, int group, long deadlineNanos) throws InterruptedException {
        // Just after the index was built, a cluster may not have answered yet.
        boolean known = index.await(group, 0, deadlineNanos);
        Optional<ChangePosition> position = index.reached().flatMap(reached -> reached.of(group));
        if (!known || position.isEmpty()) {
            throw new FsException(
                    Errno.ETIMEDOUT,
                    "the " + index.name() + " did not start indexing " + groups.describe(group) + " in time");
        }
        long last;
        try (LogQuery query = query(group, position, deadlineNanos, CALL_NANOS)) {
            last = query.lastChange().orElseThrow(() -> unanswered(group, ChangeLogGrpc.getDescribeLogMethod()));
        }
        if (!index.await(group, last, deadlineNanos)) {
            throw new FsException(
                    Errno.ETIMEDOUT,
                    "the " + index.name() + " has not caught up with " + groups.describe(group) + " in time: change "
                            + last + " is missing");
        }
    }

    /**
     * Waits for what the groups that answer have acknowledged, without asking mounts to flush, and for the rescan after a failover.
     * Returns whether the index has caught up with these groups. A group that has just failed is not asked.
     *
     * @param deadlineNanos by the clock of this object
     */
    public boolean awaitAvailable(IndexFeed index, long deadlineNanos) throws InterruptedException {
        List<Integer> asked = serving(index).stream()
                .filter(group -> !outages.hasJustFailed(group, nanoTime.getAsLong()))
                .toList();
        if (!awaitChanges(index, probe(index, asked), deadlineNanos)) {
            return false;
        }
        var _ = index.await(Positions.FAILOVERS, index.failovers().count(), deadlineNanos);
        return true;
    }

    /**
     * Like {@link #awaitAvailable}, for a decision that must not miss a change. Asks every group, and does not wait for a rescan.
     *
     * @param deadlineNanos by the clock of this object
     */
    public Progress awaitExact(IndexFeed index, long deadlineNanos) throws InterruptedException, IOException {
        List<Integer> asked = serving(index);
        Map<Integer, Long> lastChanges = probe(index, asked);
        if (!awaitChanges(index, lastChanges, deadlineNanos)) {
            return Progress.BEHIND;
        }
        Failovers failovers = index.failovers();
        boolean partial = false;
        for (int group : asked) {
            int home = failovers.homeOf(group);
            if (!lastChanges.containsKey(group)) {
                partial |= !outages.isDown(group, nanoTime.getAsLong());
            } else if (!index.isSized(home)) {
                index.retrySizes(home);
                partial = true;
            }
        }
        return partial ? Progress.PARTIAL : Progress.COMPLETE;
    }

    private List<Integer> serving(IndexFeed index) {
        Failovers failovers = index.failovers();
        return groups.groups().stream()
                .filter(group -> !failovers.standbys().contains(group))
                .toList();
    }

    private static boolean awaitChanges(IndexFeed index, Map<Integer, Long> lastChanges, long deadlineNanos)
            throws InterruptedException {
        for (Map.Entry<Integer, Long> group : lastChanges.entrySet()) {
            if (!index.await(group.getKey(), group.getValue(), deadlineNanos)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the last change of each group whose leader answers soon. All groups are asked at once. */
    private Map<Integer, Long> probe(IndexFeed index, List<Integer> asked) throws InterruptedException {
        long beganNanos = nanoTime.getAsLong();
        List<LogQuery> queries = new ArrayList<>();
        Map<Integer, Long> lastChanges = new HashMap<>();
        try {
            asked.forEach(group -> queries.add(startProbe(index, group)));
            for (LogQuery query : queries) {
                query.lastChange().ifPresent(last -> {
                    lastChanges.put(query.group(), last);
                    outages.answered(query.group(), nanoTime.getAsLong());
                });
            }
        } finally {
            queries.forEach(LogQuery::close);
        }
        long nowNanos = nanoTime.getAsLong();
        for (LogQuery query : queries) {
            if (!lastChanges.containsKey(query.group())) {
                LOG.debug(
                        "the {} may lack recent changes: no leader of {} has answered",
                        index.name(),
                        groups.describe(query.group()));
                outages.failed(query.group(), beganNanos, query.call().lastAttemptEndedNanos(), nowNanos);
            }
        }
        return lastChanges;
    }

    private LogQuery startProbe(IndexFeed index, int group) {
        Optional<ChangePosition> position = index.reached().flatMap(reached -> reached.of(group));
        long now = nanoTime.getAsLong();
        return outages.isDown(group, now)
                ? query(group, position, now + PROBE_NANOS, PROBE_NANOS)
                : query(group, position, now + LEADER_NANOS, CALL_NANOS);
    }

    /** Asks mounts to flush the changes that they have made under directory leases. */
    private void awaitJournals(long deadlineNanos) throws InterruptedException {
        try (LeaderCalls.Call<AwaitJournalsRequest, JournalReply> call = leaders.start(
                GroupLogs.NAMES,
                LeasesGrpc.getAwaitJournalsMethod(),
                AwaitJournalsRequest.getDefaultInstance(),
                deadlineNanos,
                CALL_NANOS)) {
            if (call.await().isEmpty()) {
                throw unanswered(GroupLogs.NAMES, LeasesGrpc.getAwaitJournalsMethod());
            }
        }
    }

    /**
     * Asks the group's leader, which knows everything that was acknowledged.
     *
     * @param since empty if the log is not followed yet
     */
    private LogQuery query(int group, Optional<ChangePosition> since, long deadlineNanos, long callNanos) {
        DescribeLogRequest.Builder request = DescribeLogRequest.newBuilder();
        since.ifPresent(request::setSince);
        return new LogQuery(
                group,
                since.isPresent(),
                leaders.start(group, ChangeLogGrpc.getDescribeLogMethod(), request.build(), deadlineNanos, callNanos));
    }

    private record LogQuery(int group, boolean isFollowed, LeaderCalls.Call<DescribeLogRequest, DescribeLogReply> call)
            implements AutoCloseable {
        /** Returns nothing if no leader has answered in time. */
        Optional<Long> lastChange() throws InterruptedException {
            return call.await()
                    .map(log ->
                            isFollowed ? log.getLastChange() : log.getNewest().getIndex());
        }

        @Override
        public void close() {
            call.close();
        }
    }

    private FsException unanswered(int group, MethodDescriptor<?, ?> method) {
        return new FsException(
                Errno.ETIMEDOUT,
                "no leader of " + groups.describe(group) + " has answered " + method.getBareMethodName() + " in time");
    }
}
