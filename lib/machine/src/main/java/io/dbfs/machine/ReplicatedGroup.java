package io.dbfs.machine;

import io.dbfs.proto.ChangeLogCommand;
import io.dbfs.proto.HistoryCommand;
import io.dbfs.proto.HistoryOutcome;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A replica of a replicated state machine. Thread-safe. */
public interface ReplicatedGroup extends AutoCloseable {
    /**
     * Proposes a command. The future completes with the machine's outcome once the command is durable on a majority and applied
     * here; for a (client, sequence) that was applied before, with the first outcome. It fails with {@link NotLeaderException} if
     * the command was not and will not be applied; with {@link UnknownOutcomeException} if it may have been: retry the same
     * proposal, here or on another replica; with {@link OutcomeExpiredException} if the outcome is no longer stored.
     * Continuations run on the apply thread and must be short.
     */
    <O> CompletableFuture<O> propose(Proposal<O> proposal);

    /**
     * Proposes several commands as one log entry; otherwise as {@link #propose}. From {@link FeatureLevel#LOCAL_DECISIONS} on.
     */
    <O> CompletableFuture<BatchCommand.Outcome<O>> proposeBatch(BatchCommand<O> batch);

    /** The group's feature level, as of the last command applied here. */
    int featureLevel();

    /**
     * Raises the feature level, which cannot be lowered again. Members that do not support the new level halt.
     * Completes with the resulting level, and fails like {@link #propose}.
     */
    CompletableFuture<Integer> raiseFeatureLevel(int level);

    /** Changes how long the group's change log is kept; fails as {@link #propose}. */
    CompletableFuture<Boolean> changeLog(ChangeLogCommand command);

    /**
     * Changes the history of snapshots; fails as {@link #propose}. After a preparation, other proposals wait for the cut. From {@link
     * FeatureLevel#RELEASE_0_3} on.
     */
    CompletableFuture<HistoryOutcome> changeHistory(HistoryCommand command);

    /**
     * Completes when views taken afterwards include everything acknowledged before this call; fails with {@link
     * NotLeaderException} if this replica is not the leader. Often already complete on return.
     */
    CompletableFuture<Void> readBarrier();

    /** This replica's state, as {@link KvStore#view}. */
    StateView view(long index);

    /** The current leader, as far as this replica knows. */
    Leadership leadership();

    /** Calls the listener with the current {@link #leadership} and after each change, in order, on a thread of the group. */
    void addListener(LeadershipListener listener);

    /** The members, voters first. Authoritative on the leader; on other replicas as of the last applied change. */
    List<Member> members();

    /**
     * Replaces the members, and completes when new voters have caught up and all voters have changed atomically. Only
     * the leader can do this, and it may remove itself. A concurrent change fails with {@code FsException} EBUSY.
     *
     * <p>A failed change may be partly applied: a member that was changing between learner and voter may be left out of
     * the group. If new voters do not catch up within a few seconds, the change fails with EAGAIN and they remain
     * learners.
     */
    CompletableFuture<Void> setMembers(List<Member> members);

    /** The Raft addresses of the learners that should not become voters yet, because they are catching up. Leader only. */
    default Set<String> learnersBehind() {
        return Set.of();
    }

    /** Adds a member as a voter or learner, or converts an existing one, as {@link #setMembers}. */
    default CompletableFuture<Void> addMember(Member member) {
        return setMembers(
                Stream.concat(without(member.raftAddress()), Stream.of(member)).toList());
    }

    /** Removes a member, as {@link #setMembers}. */
    default CompletableFuture<Void> removeMember(String raftAddress) {
        return setMembers(without(raftAddress).toList());
    }

    /**
     * Forces this replica, even if it is a learner, to become the only member and therefore the leader. Use it only if
     * quorum is permanently lost. Acknowledged entries that have not reached this replica are lost, and restarting the
     * other voters would create a second group. Completes when the change is recorded; the election follows.
     */
    CompletableFuture<Void> becomeOnlyMember();

    /** The last entry of a Raft log, which need not be committed. */
    record LogEnd(long term, long index) {}

    /** Returns the end of this replica's log; zeros if it has none. */
    default LogEnd logEnd() {
        return new LogEnd(0, 0);
    }

    private Stream<Member> without(String raftAddress) {
        return members().stream().filter(member -> !member.raftAddress().equals(raftAddress));
    }

    /**
     * Whether this replica leads, or follows a leader as closely as a new voter must, so that it can count toward a quorum
     * at once. Blocks for at most an election timeout.
     */
    default boolean hasCaughtUp() {
        return leadership().leads();
    }

    /** Health of this replica. */
    default ReplicaHealth health() {
        return ReplicaHealth.RUNNING;
    }

    /**
     * Reads this replica's stored state and verifies its checksums. Blocks, for minutes if the state is large. Damage
     * stops only this replica, which is then rebuilt from its peers; no exception is thrown. Does nothing if the peers
     * could not rebuild it, because the damaged part may never be read.
     */
    default void verifyState() {}

    /**
     * Frees the disk space of this replica's overwritten and deleted records, if its state is larger than expected. Blocks, for
     * minutes if the state is large.
     */
    default void compactState(long expectedBytes) {}

    /** Transfers leadership to another replica if this one is the leader. */
    void stepDown();

    /** As {@link #stepDown}, to the voter with this Raft address. */
    void stepDownFor(String raftAddress);

    /**
     * Takes a Raft snapshot and truncates the log. Completes when a Raft snapshot contains everything that could be
     * read before the call.
     */
    CompletableFuture<Void> snapshot();

    @Override
    void close();

    /**
     * The state of the leader election.
     *
     * @param leads this replica is the leader, and has applied everything that its predecessors acknowledged
     * @param leaderRaftAddress "host:port" of the leader's Raft endpoint; empty if unknown
     */
    record Leadership(boolean leads, String leaderRaftAddress, long term) {}

    /** Receives changes of leadership. */
    @FunctionalInterface
    interface LeadershipListener {
        void onLeadership(Leadership now);
    }

    /**
     * A replica of the group.
     *
     * @param raftAddress "host:port" of its Raft endpoint, its identity
     * @param votes false for a learner
     */
    record Member(String raftAddress, boolean votes) {
        public static Member voter(String raftAddress) {
            return new Member(raftAddress, true);
        }

        public static Member learner(String raftAddress) {
            return new Member(raftAddress, false);
        }
    }
}
