package io.dbfs.raft.jraft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.machine.BatchCommand;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicaHealth;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateView;
import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A replica that is reopened after disk failures. While closed it acts as a follower without a known leader. Thread-safe. */
final class SupervisedGroup implements ReplicatedGroup {
    private final GroupConfig config;
    private final Runnable end;
    private volatile @Nullable JRaftGroup current;
    private volatile ReplicaHealth health = ReplicaHealth.RUNNING;

    /** Written under the lock. Read without it: a listener is called under the lock, and may wait for a reader. */
    private volatile Leadership last = new Leadership(false, "", 0);

    @GuardedBy("this")
    private final List<LeadershipListener> listeners = new ArrayList<>();

    /** @param end closes the open replica permanently */
    SupervisedGroup(GroupConfig config, Runnable end) {
        this.config = config;
        this.end = end;
    }

    /** Forwards to this replica from now on. */
    void use(JRaftGroup opened) {
        current = opened;
        opened.addListener(now -> relay(opened, now));
    }

    /** Refuses all requests from now on; returns the previous replica. */
    @Nullable
    JRaftGroup leave() {
        JRaftGroup left = current;
        current = null;
        synchronized (this) {
            publish(new Leadership(false, "", last.term()));
        }
        return left;
    }

    void setHealth(ReplicaHealth now) {
        health = now;
    }

    @Override
    public ReplicaHealth health() {
        JRaftGroup group = current;
        Optional<String> transfer = group == null ? Optional.empty() : group.transfer();
        return transfer.map(detail -> new ReplicaHealth(ReplicaHealth.State.REFILLING, detail))
                .orElse(health);
    }

    @Override
    public boolean hasCaughtUp() {
        Leadership now = last;
        if (now.leads()) {
            return true;
        }
        // A follower knows the leader only after the leader has reached it.
        if (now.leaderRaftAddress().isEmpty() || health().state() != ReplicaHealth.State.RUNNING) {
            return false;
        }
        try (CommitIndexQuery query = new CommitIndexQuery(config)) {
            OptionalLong commit = query.ask(now.leaderRaftAddress());
            // Under continuous writes, a member outside the fastest quorum is always slightly behind.
            return commit.isPresent() && commit.getAsLong() - logEnd().index() <= MemberChanges.CATCH_UP_MARGIN;
        }
    }

    @Override
    public <O> CompletableFuture<O> propose(Proposal<O> proposal) {
        return call(group -> group.propose(proposal));
    }

    @Override
    public <O> CompletableFuture<BatchCommand.Outcome<O>> proposeBatch(BatchCommand<O> batch) {
        return call(group -> group.proposeBatch(batch));
    }

    @Override
    public int featureLevel() {
        JRaftGroup group = current;
        return group == null ? FeatureLevel.FIRST : group.featureLevel();
    }

    @Override
    public CompletableFuture<Integer> raiseFeatureLevel(int level) {
        return call(group -> group.raiseFeatureLevel(level));
    }

    @Override
    public CompletableFuture<HistoryOutcome> changeHistory(HistoryCommand command) {
        return call(group -> group.changeHistory(command));
    }

    @Override
    public CompletableFuture<Boolean> changeLog(ChangeLogCommand command) {
        return call(group -> group.changeLog(command));
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return call(ReplicatedGroup::readBarrier);
    }

    @Override
    public StateView view(long index) {
        JRaftGroup group = current;
        if (group == null) {
            throw closed();
        }
        try {
            return group.view(index);
        } catch (IllegalStateException e) {
            if (group == current) {
                throw e;
            }
            // It has just been closed, together with its state.
            throw closed();
        }
    }

    @Override
    public void verifyState() {
        maintain(JRaftGroup::verifyState);
    }

    @Override
    public void compactState(long expectedBytes) {
        maintain(group -> group.compactState(expectedBytes));
    }

    private void maintain(Consumer<JRaftGroup> work) {
        JRaftGroup group = current;
        if (group == null) {
            return;
        }
        try {
            work.accept(group);
        } catch (IllegalStateException e) {
            if (group == current) {
                throw e;
            }
            // It has just been closed, together with its state.
        }
    }

    @Override
    public Leadership leadership() {
        return last;
    }

    @Override
    public synchronized void addListener(LeadershipListener listener) {
        listeners.add(listener);
        listener.onLeadership(last);
    }

    @Override
    public List<Member> members() {
        JRaftGroup group = current;
        return group == null ? List.of() : group.members();
    }

    @Override
    public CompletableFuture<Void> setMembers(List<Member> members) {
        return call(group -> group.setMembers(members));
    }

    @Override
    public Set<String> learnersBehind() {
        JRaftGroup group = current;
        return group == null ? Set.of() : group.learnersBehind();
    }

    @Override
    public CompletableFuture<Void> becomeOnlyMember() {
        return call(ReplicatedGroup::becomeOnlyMember);
    }

    @Override
    public LogEnd logEnd() {
        JRaftGroup group = current;
        return group == null ? new LogEnd(0, 0) : group.logEnd();
    }

    @Override
    public void stepDown() {
        JRaftGroup group = current;
        if (group != null) {
            group.stepDown();
        }
    }

    @Override
    public void stepDownFor(String raftAddress) {
        JRaftGroup group = current;
        if (group != null) {
            group.stepDownFor(raftAddress);
        }
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return call(ReplicatedGroup::snapshot);
    }

    @Override
    public void close() {
        end.run();
    }

    private <T> CompletableFuture<T> call(Function<ReplicatedGroup, CompletableFuture<T>> call) {
        JRaftGroup group = current;
        return group == null ? CompletableFuture.failedFuture(closed()) : call.apply(group);
    }

    private NotLeaderException closed() {
        return new NotLeaderException("");
    }

    private synchronized void relay(JRaftGroup from, Leadership now) {
        if (from == current) {
            // A reopened replica does not know its term yet.
            publish(new Leadership(now.leads(), now.leaderRaftAddress(), Math.max(now.term(), last.term())));
        }
    }

    @GuardedBy("this")
    private void publish(Leadership next) {
        if (!next.equals(last)) {
            last = next;
            listeners.forEach(listener -> listener.onLeadership(next));
        }
    }
}
