package io.dbfs.machine.memory;

import io.dbfs.machine.BatchCommand;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.OutcomeExpiredException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.StateMachine;
import io.dbfs.machine.StateView;
import io.dbfs.machine.UnknownOutcomeException;
import io.dbfs.machine.runtime.Applier;
import io.dbfs.machine.runtime.BatchEntry;
import io.dbfs.machine.runtime.ChangeLogEntry;
import io.dbfs.machine.runtime.CommandEntry;
import io.dbfs.machine.runtime.HistoryEntry;
import io.dbfs.machine.runtime.LevelEntry;
import io.dbfs.machine.runtime.LogClock;
import io.dbfs.machine.runtime.LogEntry;
import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A group of one replica without a log. It is always the leader, and applies a command before {@link #propose} returns. The group
 * closes its store.
 */
public final class LocalGroup implements ReplicatedGroup {
    private final KvStore store;
    private final Applier applier;
    private final InstantSource clock;
    private volatile String raftAddress = "local:0";
    private boolean halted;

    /** Continues from the store's state; a new group has the newest feature level. */
    public LocalGroup(StateMachine machine, KvStore store, InstantSource clock) {
        this(machine, store, clock, FeatureLevel.NEWEST);
    }

    /** @param level feature level of a new group */
    public LocalGroup(StateMachine machine, KvStore store, InstantSource clock, int level) {
        this.store = store;
        this.applier = new Applier(machine, store);
        this.clock = clock;
        if (store.appliedIndex() == 0 && level > FeatureLevel.FIRST) {
            applier.apply(1, new LevelEntry(LogClock.stamp(clock), level));
        }
    }

    /** Sets the address of the only member, by which a server recognizes itself as a voter. */
    public void setRaftAddress(String address) {
        raftAddress = address;
    }

    /** An exception of the machine halts the group, as it halts a replica, and fails the future. */
    @Override
    public <O> CompletableFuture<O> propose(Proposal<O> proposal) {
        return apply(new CommandEntry<>(LogClock.stamp(clock), proposal))
                .thenCompose(outcome -> outcome.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> CompletableFuture.failedFuture(
                                new OutcomeExpiredException(proposal.client(), proposal.sequence()))));
    }

    @Override
    public <O> CompletableFuture<BatchCommand.Outcome<O>> proposeBatch(BatchCommand<O> batch) {
        return apply(new BatchEntry<>(LogClock.stamp(clock), batch));
    }

    @Override
    public int featureLevel() {
        return applier.featureLevel();
    }

    @Override
    public CompletableFuture<Integer> raiseFeatureLevel(int level) {
        return apply(new LevelEntry(LogClock.stamp(clock), level));
    }

    @Override
    public CompletableFuture<HistoryOutcome> changeHistory(HistoryCommand command) {
        return apply(new HistoryEntry(LogClock.stamp(clock), command));
    }

    @Override
    public CompletableFuture<Boolean> changeLog(ChangeLogCommand command) {
        return apply(new ChangeLogEntry(LogClock.stamp(clock), command));
    }

    @Override
    public CompletableFuture<Void> readBarrier() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public StateView view(long index) {
        return store.view(index);
    }

    @Override
    public Leadership leadership() {
        return new Leadership(true, raftAddress, 1);
    }

    @Override
    public void addListener(LeadershipListener listener) {
        listener.onLeadership(leadership());
    }

    @Override
    public List<Member> members() {
        return List.of(new Member(raftAddress, true));
    }

    @Override
    public CompletableFuture<Void> setMembers(List<Member> members) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("a local group has one member"));
    }

    @Override
    public CompletableFuture<Void> becomeOnlyMember() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void stepDownFor(String successor) {
        stepDown();
    }

    @Override
    public void stepDown() {
        // There is no other replica.
    }

    @Override
    public CompletableFuture<Void> snapshot() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public synchronized void close() {
        halted = true;
        store.close();
    }

    private synchronized <R> CompletableFuture<R> apply(LogEntry<R> entry) {
        if (halted) {
            return CompletableFuture.failedFuture(new UnknownOutcomeException("the group has halted"));
        }
        try {
            return CompletableFuture.completedFuture(applier.apply(applier.appliedIndex() + 1, entry));
        } catch (RuntimeException e) {
            halted = true;
            return CompletableFuture.failedFuture(e);
        }
    }
}
