package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.raft.jraft.peer.Peers;
import io.dbfs.raft.jraft.peer.ProtectedNodeOptions;
import io.dbfs.raft.jraft.peer.Replicators;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader's membership changes. JRaft makes one at a time, and waits without limit for a new voter that responds to
 * catch up. Here that wait is bounded: a new voter that takes longer continues as a learner, which delays no other
 * change. Thread-safe.
 */
final class MemberChanges {
    /** Number of entries that a member may lag behind and still count as caught up. */
    static final int CATCH_UP_MARGIN = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);

    /** The wait for new voters, in election timeouts. Those that exceed it count as behind for as long again. */
    private static final int CATCH_UP_TIMEOUTS = 10;

    private static final Executor AFTER_PERIOD =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, DaemonThreads.executor("member-changes"));

    /** New voters that took too long, and when they were given up. */
    private record Overdue(List<PeerId> peers, long atNanos) {}

    private final NodeImpl node;
    private final LeadershipPublisher leadership;
    private final Replicators replicators;
    private final LongSupplier nanoTime;
    private final long catchUpNanos;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile Overdue overdue = new Overdue(List.of(), 0);

    MemberChanges(NodeImpl node, LeadershipPublisher leadership, LongSupplier nanoTime) {
        this.node = node;
        this.leadership = leadership;
        this.replicators = ((ProtectedNodeOptions) node.getOptions()).replicators();
        this.nanoTime = nanoTime;
        this.catchUpNanos = TimeUnit.MILLISECONDS.toNanos(node.getOptions().getElectionTimeoutMs()) * CATCH_UP_TIMEOUTS;
    }

    /** As {@link io.dbfs.machine.ReplicatedGroup#setMembers}. */
    CompletableFuture<Void> setMembers(List<Member> members) {
        // Another replica's configuration may be uncommitted, so it cannot even confirm that nothing needs to change.
        if (!leadership.now().leads()) {
            return CompletableFuture.failedFuture(leadership.refusal());
        }
        List<List<Member>> steps = MemberSteps.between(Peers.members(node.getCurrentConf()), members);
        if (!busy.compareAndSet(false, true)) {
            return CompletableFuture.failedFuture(
                    new FsException(Errno.EBUSY, "another membership change is in progress"));
        }
        CompletableFuture<Void> changed = CompletableFuture.completedFuture(null);
        for (List<Member> step : steps) {
            changed = changed.thenCompose(done -> change(Peers.configuration(step)));
        }
        return changed.whenComplete((done, failure) -> busy.set(false));
    }

    boolean isBusy() {
        return busy.get();
    }

    /** As {@link io.dbfs.machine.ReplicatedGroup#learnersBehind}, given the range of the log. */
    Set<String> learnersBehind(long firstIndex, long lastIndex) {
        Overdue last = overdue;
        List<PeerId> deferred = nanoTime.getAsLong() - last.atNanos() < catchUpNanos ? last.peers() : List.of();
        long needed = Math.max(Math.max(1, firstIndex - 1), lastIndex - CATCH_UP_MARGIN);
        return node.getCurrentConf().getLearners().stream()
                .filter(learner -> deferred.contains(learner) || replicators.matchIndex(learner) < needed)
                .map(Peers::address)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether a log entry is one of the empty ones that a change proposes. */
    static boolean isEmptyEntry(ByteBuffer data) {
        return !data.hasRemaining();
    }

    private CompletableFuture<Void> change(Configuration members) {
        if (!leadership.now().leads()) {
            return CompletableFuture.failedFuture(leadership.refusal());
        }
        // A voter rejects candidates that are not in its own configuration (NodeImpl.handlePreVoteRequest). With two
        // voters, no leader can be elected without the second vote: the second one must have the entry that adds it
        // before it counts, or a crash at that moment would leave the group without a leader for ever.
        boolean second = node.getCurrentConf().getPeers().size() == 1;
        node.getOptions().setCatchupMargin(second ? 0 : CATCH_UP_MARGIN);
        return new Change(members).start();
    }

    /** One of JRaft's changes. */
    private final class Change {
        private final Configuration members;
        private final long beganNanos = nanoTime.getAsLong();
        private final CompletableFuture<Status> changed = new CompletableFuture<>();

        Change(Configuration members) {
            this.members = members;
        }

        CompletableFuture<Void> start() {
            node.changePeers(members, changed::complete);
            AFTER_PERIOD.execute(this::advance);
            return changed.thenCompose(this::end);
        }

        /**
         * JRaft starts the replicator of a new voter before it registers the wait for its catch-up
         * (NodeImpl.ConfigurationCtx.addNewPeers). If the voter catches up in between, JRaft only notices at the next log
         * entry, so an idle group needs empty ones.
         */
        private void advance() {
            if (changed.isDone()) {
                return;
            }
            if (nanoTime.getAsLong() - beganNanos >= catchUpNanos) {
                suspendLateVoters();
            }
            try {
                // A failure does not matter: a node that loses leadership ends the change.
                node.apply(new Task(ByteBuffer.allocate(0), null));
            } catch (IllegalStateException e) {
                LOG.debug("propose {}: {}", node.getNodeId(), e.getMessage());
                return;
            }
            AFTER_PERIOD.execute(this::advance);
        }

        /** JRaft cannot cancel a change, but it gives up when a new voter is unreachable for an election timeout. */
        private synchronized void suspendLateVoters() {
            if (!changed.isDone()) {
                replicators.suspendOnly(lateVoters());
            }
        }

        private CompletableFuture<Void> end(Status status) {
            synchronized (this) {
                replicators.suspendOnly(List.of());
            }
            if (status.getRaftError() == RaftError.ECATCHUP) {
                return keepAsLearners(lateVoters());
            }
            CompletableFuture<Void> result = new CompletableFuture<>();
            JRaftGroup.completing(result, leadership).run(status);
            return result;
        }

        private List<PeerId> lateVoters() {
            Configuration current = node.getCurrentConf();
            return members.getPeers().stream()
                    .filter(voter -> !current.contains(voter))
                    .toList();
        }
    }

    private CompletableFuture<Void> keepAsLearners(List<PeerId> late) {
        overdue = new Overdue(late, nanoTime.getAsLong());
        Configuration members = node.getCurrentConf();
        late.forEach(members::addLearner);
        String names = late.stream().map(Peers::address).collect(Collectors.joining(", "));
        return change(members).thenRun(() -> {
            throw new FsException(Errno.EAGAIN, names + " cannot vote yet and is catching up as a learner");
        });
    }
}
