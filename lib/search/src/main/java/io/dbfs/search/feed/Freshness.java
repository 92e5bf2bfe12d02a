package io.dbfs.search.feed;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.proto.AwaitJournalsRequest;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.DescribeLogReply;
import io.dbfs.proto.DescribeLogRequest;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.changes.GroupLogs;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until an index has everything that was acknowledged before. Thread-safe. */
public final class Freshness {
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_MILLIS = 100;

    /** How long {@link #awaitAvailable} looks for the leader of a group. */
    private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time that a group which is down gets to show that it has recovered. */
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Logger LOG = LoggerFactory.getLogger(Freshness.class);

    private final GroupOutages outages = new GroupOutages();
    private final GroupLogs groups;
    private final Channels channels;
    private final LongSupplier nanoTime;

    public Freshness(GroupLogs groups, Channels channels, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.groups = groups;
        this.channels = channels;
    }

    /**
     * Blocks until then.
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
                            Errno.ETIMEDOUT, "cluster " + group + " did not report its file sizes in time");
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
                    Errno.ETIMEDOUT, "the " + index.name() + " did not start indexing " + name(group) + " in time");
        }
        long last = lastChange(group, position, deadlineNanos, CALL_NANOS);
        if (!index.await(group, last, deadlineNanos)) {
            throw new FsException(
                    Errno.ETIMEDOUT,
                    "the " + index.name() + " has not caught up with " + name(group) + " in time: change " + last
                            + " is missing");
        }
    }

    /**
     * Waits for what the groups have acknowledged, without asking mounts to flush. Returns whether the index has caught up. Groups that
     * are down are left out, but a group that may only be electing a leader makes the result false.
     *
     * @param deadlineNanos by the clock of this object
     * @param awaitsRescan whether to wait for the rescan after a failover too, which does not affect the result
     */
    public boolean awaitAvailable(IndexFeed index, long deadlineNanos, boolean awaitsRescan)
            throws InterruptedException {
        Map<Integer, Long> wanted = new HashMap<>();
        Failovers failovers = index.failovers();
        boolean electing = false;
        for (int group : groups.groups()) {
            if (!failovers.standbys().contains(group)) {
                Optional<Long> last = probe(index, group);
                last.ifPresent(change -> wanted.put(group, change));
                electing |= last.isEmpty() && !outages.isDown(group, nanoTime.getAsLong());
            }
        }
        if (electing) {
            return false;
        }
        for (Map.Entry<Integer, Long> group : wanted.entrySet()) {
            if (!index.await(group.getKey(), group.getValue(), deadlineNanos)) {
                return false;
            }
        }
        if (awaitsRescan) {
            boolean unused = index.await(Positions.FAILOVERS, failovers.count(), deadlineNanos);
        }
        return true;
    }

    /** Returns the last change of a group, or empty if no leader answers soon. */
    private Optional<Long> probe(IndexFeed index, int group) throws InterruptedException {
        Optional<ChangePosition> position = index.reached().flatMap(reached -> reached.of(group));
        long now = nanoTime.getAsLong();
        try {
            long last = outages.isDown(group, now)
                    ? lastChange(group, position, now + PROBE_NANOS, PROBE_NANOS)
                    : lastChange(group, position, now + LEADER_NANOS, CALL_NANOS);
            outages.answered(group);
            return Optional.of(last);
        } catch (FsException unavailable) {
            LOG.debug("the {} may lack recent changes: {}", index.name(), unavailable.getMessage());
            outages.failed(group, now, nanoTime.getAsLong());
            return Optional.empty();
        }
    }

    /** Has mounts ship what they have done under directory leases. */
    private void awaitJournals(long deadlineNanos) throws InterruptedException {
        JournalReply unused = askLeader(
                GroupLogs.NAMES,
                LeasesGrpc.getAwaitJournalsMethod(),
                AwaitJournalsRequest.getDefaultInstance(),
                deadlineNanos,
                CALL_NANOS);
    }

    /**
     * Asks the group's leader, which knows everything that was acknowledged.
     *
     * @param since empty if the log is not followed yet
     */
    private long lastChange(int group, Optional<ChangePosition> since, long deadlineNanos, long callNanos)
            throws InterruptedException {
        DescribeLogRequest.Builder request = DescribeLogRequest.newBuilder();
        since.ifPresent(request::setSince);
        DescribeLogReply log =
                askLeader(group, ChangeLogGrpc.getDescribeLogMethod(), request.build(), deadlineNanos, callNanos);
        return since.isPresent() ? log.getLastChange() : log.getNewest().getIndex();
    }

    private <Q, A> A askLeader(int group, MethodDescriptor<Q, A> method, Q request, long deadlineNanos, long callNanos)
            throws InterruptedException {
        while (nanoTime.getAsLong() - deadlineNanos < 0) {
            // All replicas are asked at once, so that a suspended follower causes no delay.
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(callNanos, TimeUnit.NANOSECONDS);
            List<ListenableFuture<A>> calls = groups.replicas(group).stream()
                    .map(replica ->
                            ClientCalls.futureUnaryCall(channels.calls(replica).newCall(method, options), request))
                    .toList();
            for (ListenableFuture<A> call : Futures.inCompletionOrder(calls)) {
                try {
                    A reply = call.get();
                    if (!Refusals.refused(Refusals.in(reply))) {
                        return reply;
                    }
                } catch (ExecutionException e) {
                    LOG.debug("a replica of {} has not answered: {}", name(group), e.getMessage());
                }
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
        throw new FsException(
                Errno.ETIMEDOUT,
                "no leader of " + name(group) + " has answered " + method.getBareMethodName() + " in time");
    }

    private static String name(int group) {
        return group == GroupLogs.NAMES ? "the supernode" : "cluster " + group;
    }
}
