package io.dbfs.supernode.group;

import com.google.protobuf.MessageLite;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.HealthCode;
import io.dbfs.common.InodeId;
import io.dbfs.common.Refusals;
import io.dbfs.common.SessionId;
import io.dbfs.common.StorageClasses;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.LogPositions;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.machine.ReservedIds;
import io.dbfs.machine.StateView;
import io.dbfs.names.HomeChoice;
import io.dbfs.names.lease.LeaseRecalls;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.AppliedOperation;
import io.dbfs.proto.AssignSystemIdCommand;
import io.dbfs.proto.ChangeSupernodesCommand;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.ConfirmReleasedCommand;
import io.dbfs.proto.CreateSnapshotReply;
import io.dbfs.proto.DeleteOrphansCommand;
import io.dbfs.proto.EndSessionCommand;
import io.dbfs.proto.EndSessionOutcome;
import io.dbfs.proto.IndexNamesCommand;
import io.dbfs.proto.IndexNamesOutcome;
import io.dbfs.proto.JournalBatch;
import io.dbfs.proto.JournalReply;
import io.dbfs.proto.LeaseCommand;
import io.dbfs.proto.LogPosition;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.OpId;
import io.dbfs.proto.OpenSessionCommand;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.PutPairCommand;
import io.dbfs.proto.RegisterClusterCommand;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.ReserveInodesCommand;
import io.dbfs.proto.ReservedInodes;
import io.dbfs.proto.RollbackStatus;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.SessionRecord;
import io.dbfs.proto.SetPolicyCommand;
import io.dbfs.proto.SetQuotaReply;
import io.dbfs.proto.SetQuotaRequest;
import io.dbfs.proto.SetStorageClassRequest;
import io.dbfs.proto.SkipInodesCommand;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotCommand;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.proto.TimelineCommand;
import io.dbfs.raft.Replies;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Reads the supernode's replicated state, both the namespace and the system state, and proposes commands that change it.
 * Thread-safe. Futures fail as those of {@link ReplicatedGroup}.
 */
public final class SupernodeState {

    /** Inode ids reserved at a time. */
    private static final int INODE_RANGE = 1 << 16;

    private final ReplicatedGroup group;
    private final LeaseWaits leases;
    private volatile boolean leasesSuspended;
    private volatile boolean unrecordedRollback;
    private final Replies replies;
    private final io.dbfs.proto.Caller rootOwner;
    /** A reserved range remains valid for this process across changes of leadership. */
    private final ReservedIds inodeIds = new ReservedIds(INODE_RANGE, this::reserveInodes);

    /**
     * @param apiAddresses maps "host:port" of a member's Raft endpoint to that of its API; empty if unknown
     * @param rootOwner uid and gid of the root directory, if the namespace is still to be created
     */
    public SupernodeState(ReplicatedGroup group, UnaryOperator<String> apiAddresses, Caller rootOwner) {
        this.group = group;
        this.leases = new LeaseWaits(group, System::nanoTime);
        this.replies = new Replies(
                leader -> leader.map(apiAddresses).orElse(""),
                (operation, cause) -> operation + " failed at the supernode");
        this.rootOwner = io.dbfs.proto.Caller.newBuilder()
                .setUid(rootOwner.uid())
                .setGid(rootOwner.gid())
                .build();
    }

    /**
     * Applies a client's operation, or returns the recorded outcome if it was applied before.
     *
     * @param home of the regular file that the operation may create
     */
    public CompletableFuture<NameOutcome> execute(NameOperation operation, HomeChoice home) {
        return createsInode(operation) && featureLevel() >= FeatureLevel.LOCAL_DECISIONS
                ? inodeIds.take(1).thenCompose(inode -> execute(operation, home, inode))
                : execute(operation, home, 0);
    }

    private static boolean createsInode(NameOperation operation) {
        return operation.hasCreate()
                || operation.hasCreateUnnamed()
                || operation.getRename().getWhiteout();
    }

    private CompletableFuture<NameOutcome> execute(NameOperation operation, HomeChoice home, long newInode) {
        OpId id = operation.getOp();
        StampedNameOperation stamped = StampedNameOperation.newBuilder()
                .setOperation(operation.toBuilder().clearOp())
                .setHomeCluster(home.usual())
                .setMirroredHomeCluster(home.mirrored())
                .setSession(operation.hasCreateUnnamed() ? id.getClient() : 0)
                .setNewInode(newInode)
                .build();
        NamesCommand command = NamesCommand.newBuilder().setOperation(stamped).build();
        return afterRecalls(() -> group.propose(new Proposal<>(
                id.getClient(),
                id.getSequence(),
                id.getAcknowledgedBelow(),
                new MessageCommand<>(command, NameOutcome.getDefaultInstance()))));
    }

    private CompletableFuture<NameOutcome> afterRecalls(Supplier<CompletableFuture<NameOutcome>> proposal) {
        return leases.retrying(() -> proposal.get().thenApply(outcome -> {
            LeaseWaits.requireNone(outcome.getAwaitedLeasesList());
            return outcome;
        }));
    }

    /** Applies a command on leases; a refusal fails the future with an {@link FsException}. */
    public CompletableFuture<JournalReply> lease(LeaseCommand.Builder command) {
        if (!leads()) {
            // A follower's feature level may be out of date.
            return CompletableFuture.failedFuture(notLeader());
        }
        if (featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EOPNOTSUPP, "directory leases require a finalized upgrade: dbfs upgrade finalize"));
        }
        return propose(NamesCommand.newBuilder().setLease(command), JournalReply.getDefaultInstance())
                .thenApply(reply -> {
                    leases.update();
                    Refusals.check(reply.getRefusal());
                    return reply;
                });
    }

    /**
     * Applies a batch of a revoked journal, recalling the leases of other mounts as necessary. Fails as {@link #lease}.
     *
     * @param invalidation is given what each commit has changed, and completes when no mount caches the earlier names
     */
    public CompletableFuture<JournalReply> replay(
            JournalBatch batch, Function<List<AppliedOperation>, CompletableFuture<Void>> invalidation) {
        return leases.retrying(() -> lease(LeaseCommand.newBuilder().setBatch(batch))
                .thenCompose(reply -> invalidation
                        .apply(reply.getAppliedOperationsList())
                        .thenApply(done -> {
                            LeaseWaits.requireNone(reply.getAwaitedLeasesList());
                            return reply.toBuilder().clearAppliedOperations().build();
                        })));
    }

    /** Returns the leader's lease recalls for the current term. */
    public LeaseRecalls recalls() {
        return leases.recalls();
    }

    /** Opens a session; the reply has its id but no lease. */
    public CompletableFuture<OpenSessionReply> openSession(SessionRecord session) {
        return propose(
                NamesCommand.newBuilder()
                        .setOpenSession(OpenSessionCommand.newBuilder().setSession(session)),
                OpenSessionReply.getDefaultInstance());
    }

    /** Ends a session, or a bounded part of it. */
    public CompletableFuture<EndSessionOutcome> endSession(SessionId session) {
        return propose(
                NamesCommand.newBuilder()
                        .setEndSession(EndSessionCommand.newBuilder().setSession(session.value())),
                EndSessionOutcome.getDefaultInstance());
    }

    /** Deletes unlinked inodes that no session holds open. From {@link FeatureLevel#LOCAL_DECISIONS} on. */
    public CompletableFuture<NameOutcome> deleteOrphans(List<InodeId> inodes) {
        return propose(
                NamesCommand.newBuilder()
                        .setDeleteOrphans(DeleteOrphansCommand.newBuilder()
                                .addAllInodes(
                                        inodes.stream().map(InodeId::value).toList())),
                NameOutcome.getDefaultInstance());
    }

    /**
     * Adds the next names of an earlier release to the index; completes with whether none is left. From {@link
     * FeatureLevel#LOCAL_DECISIONS} on.
     */
    public CompletableFuture<Boolean> indexNames(int names) {
        return propose(
                        NamesCommand.newBuilder()
                                .setIndexNames(IndexNamesCommand.newBuilder().setNames(names)),
                        IndexNamesOutcome.getDefaultInstance())
                .thenApply(IndexNamesOutcome::getComplete);
    }

    /** Changes the list of the supernode's processes. From {@link FeatureLevel#LOCAL_DECISIONS} on. */
    CompletableFuture<Void> changeSupernodes(ChangeSupernodesCommand change) {
        return propose(NamesCommand.newBuilder().setChangeSupernodes(change), NameOutcome.getDefaultInstance())
                .thenAccept(nothing -> {});
    }

    private CompletableFuture<Long> reserveInodes(int count) {
        return propose(
                        NamesCommand.newBuilder()
                                .setReserveInodes(
                                        ReserveInodesCommand.newBuilder().setCount(count)),
                        ReservedInodes.getDefaultInstance())
                .thenApply(ReservedInodes::getFirst);
    }

    /** Gives the system an id, unless it has one. From {@link FeatureLevel#RELEASE_0_3} on. */
    public CompletableFuture<Void> assignSystemId(String id) {
        return propose(
                        NamesCommand.newBuilder()
                                .setAssignSystemId(
                                        AssignSystemIdCommand.newBuilder().setSystemId(id)),
                        NameOutcome.getDefaultInstance())
                .thenAccept(nothing -> {});
    }

    /** Gives up all reserved inode ids, and continues far beyond {@code lastInode}. From {@link FeatureLevel#RELEASE_0_3} on. */
    public CompletableFuture<Void> skipInodes(long lastInode) {
        return propose(
                        NamesCommand.newBuilder()
                                .setSkipInodes(SkipInodesCommand.newBuilder().setLastInode(lastInode)),
                        NameOutcome.getDefaultInstance())
                .thenAccept(nothing -> {
                    inodeIds.reset();
                    leases.update();
                });
    }

    /** Applies a command on the timeline; fails with EOPNOTSUPP before the upgrade is finalized. */
    public CompletableFuture<Void> changeTimeline(TimelineCommand.Builder command) {
        return change(NamesCommand.newBuilder().setTimeline(command), FeatureLevel.RELEASE_0_4, "accepting a rollback");
    }

    /** Returns what this process knows about lost changes. Nothing may be deleted in the clusters while a rollback is suspected. */
    public RollbackStatus rollback() {
        RollbackStatus recorded = readHere(names -> names.timeline().rollback());
        return unrecordedRollback ? recorded.toBuilder().setSuspected(true).build() : recorded;
    }

    /** Sets whether a rollback is suspected that the feature level does not allow to record. */
    public void setUnrecordedRollback(boolean suspected) {
        unrecordedRollback = suspected;
    }

    /** Fails with EBUSY while a rollback is suspected. */
    public void requireNoRollback() {
        if (rollback().getSuspected()) {
            throw new FsException(
                    Errno.EBUSY,
                    "this operation is suspended, because metadata has gone back to an older state; "
                            + HealthCode.ROLLBACK_SUSPECTED.remedy());
        }
    }

    /** Removes from the release queue what a cluster has dropped. */
    public CompletableFuture<Void> confirmReleased(ClusterId cluster, List<InodeId> inodes) {
        return propose(
                        NamesCommand.newBuilder()
                                .setConfirmReleased(ConfirmReleasedCommand.newBuilder()
                                        .setCluster(cluster.value())
                                        .addAllInodes(inodes.stream()
                                                .map(InodeId::value)
                                                .toList())),
                        NameOutcome.getDefaultInstance())
                .thenAccept(nothing -> {});
    }

    /**
     * Assigns an id to a new cluster, or returns the existing one; the reply refuses with EEXIST if another cluster has its name.
     */
    public CompletableFuture<NodeReportReply> registerCluster(RegisteredCluster cluster) {
        return propose(
                NamesCommand.newBuilder()
                        .setRegisterCluster(RegisterClusterCommand.newBuilder().setCluster(cluster)),
                NodeReportReply.getDefaultInstance());
    }

    /** Adds or changes a mirror pair, whose revision is the one that it had before; a refusal fails the future with an {@link FsException}. */
    public CompletableFuture<Void> putPair(ClusterPair pair) {
        return propose(
                        NamesCommand.newBuilder()
                                .setPutPair(PutPairCommand.newBuilder()
                                        .setPair(pair)
                                        .setPreviousRevision(pair.getRevision())),
                        NameOutcome.getDefaultInstance())
                .thenAccept(outcome -> Refusals.check(outcome.getRefusal()));
    }

    /**
     * Applies an administrative command whose outcome is a {@link NameOutcome}. A refusal fails the future with an {@link FsException}.
     *
     * @param level the feature level that introduced the command
     * @param feature what the refusal below that level names, such as "muting findings"
     */
    public CompletableFuture<Void> change(NamesCommand.Builder command, int level, String feature) {
        if (featureLevel() < level) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EOPNOTSUPP, feature + " requires a finalized upgrade: dbfs upgrade finalize"));
        }
        return propose(command, NameOutcome.getDefaultInstance())
                .thenAccept(outcome -> Refusals.check(outcome.getRefusal()));
    }

    /** Sets which home cluster new files in these directories get. From {@link FeatureLevel#LOCAL_DECISIONS} on. */
    public CompletableFuture<Void> setPolicy(SetPolicyCommand policy) {
        return afterRecalls(
                        () -> propose(NamesCommand.newBuilder().setSetPolicy(policy), NameOutcome.getDefaultInstance()))
                .thenAccept(outcome -> Refusals.check(outcome.getRefusal()));
    }

    /** Sets the storage class of inodes; a refusal fails the future with an {@link FsException}. */
    public CompletableFuture<Void> setStorageClass(SetStorageClassRequest request) {
        return read(names -> featureLevel()).thenCompose(level -> {
            if (level < FeatureLevel.RELEASE_0_3) {
                throw new FsException(
                        Errno.EOPNOTSUPP, "replicas per directory require a finalized upgrade: dbfs upgrade finalize");
            }
            if (level < FeatureLevel.RELEASE_0_4
                    && (request.getParts() != ClassParts.PART_REPLICAS
                            || request.getStorageClass().hasDisks()
                            || request.getStorageClass().hasErasure())) {
                throw StorageClasses.unsupported();
            }
            return afterRecalls(() -> propose(
                            NamesCommand.newBuilder().setSetStorageClass(request), NameOutcome.getDefaultInstance()))
                    .thenAccept(outcome -> Refusals.check(outcome.getRefusal()));
        });
    }

    /** Applies a command on the authority; a refusal fails the future with an {@link FsException}. */
    public CompletableFuture<SecurityOutcome> security(SecurityCommand.Builder command) {
        if (featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EOPNOTSUPP, "a certificate authority requires a finalized upgrade: dbfs upgrade finalize"));
        }
        return propose(NamesCommand.newBuilder().setSecurity(command), SecurityOutcome.getDefaultInstance())
                .thenApply(outcome -> {
                    Refusals.check(outcome.getRefusal());
                    return outcome;
                });
    }

    /** Changes the list of snapshots; a refusal fails the future with an {@link FsException}. From {@link FeatureLevel#RELEASE_0_3} on. */
    public CompletableFuture<Snapshot> changeSnapshots(SnapshotCommand.Builder command) {
        return propose(NamesCommand.newBuilder().setSnapshot(command), CreateSnapshotReply.getDefaultInstance())
                .thenApply(outcome -> {
                    Refusals.check(outcome.getRefusal());
                    return outcome.getSnapshot();
                });
    }

    /** Sets or removes a quota; a refusal fails the future with an {@link FsException}. */
    public CompletableFuture<SetQuotaReply> setQuota(SetQuotaRequest request) {
        if (featureLevel() < FeatureLevel.RELEASE_0_3) {
            return CompletableFuture.failedFuture(
                    new FsException(Errno.EOPNOTSUPP, "quotas require a finalized upgrade: dbfs upgrade finalize"));
        }
        return propose(NamesCommand.newBuilder().setSetQuota(request), SetQuotaReply.getDefaultInstance())
                .thenApply(outcome -> {
                    Refusals.check(outcome.getRefusal());
                    return outcome;
                });
    }

    /** Raises the namespace's feature level; completes with the level from now on. */
    public CompletableFuture<Integer> raiseFeatureLevel(int level) {
        return group.raiseFeatureLevel(level);
    }

    /** The namespace's feature level, as this process knows it. */
    public int featureLevel() {
        return group.featureLevel();
    }

    /** Reads a state that includes everything acknowledged before; fails if this process does not lead. */
    public <R> CompletableFuture<R> read(Function<NamesReader, R> question) {
        return group.readBarrier().thenApply(passed -> readHere(question));
    }

    /**
     * As {@link #read}, and includes what mounts have done under leases: those of the inodes that it reads are recalled first, so the question
     * may be asked several times. Fails with EAGAIN if that takes seconds.
     *
     * @param session that asks, and keeps its leases; 0: none
     */
    public <R> CompletableFuture<R> readCurrent(long session, Function<NamesReader, R> question) {
        return leases.retrying(() -> read(names -> LeaseWaits.answer(names, session, question)));
    }

    /** Reads the snapshot with this epoch, to which no lease applies. For epoch 0, this is {@link #readCurrent}. */
    public <R> CompletableFuture<R> readAt(long epoch, long session, Function<NamesReader, R> question) {
        return epoch == 0 ? readCurrent(session, question) : read(names -> question.apply(names.at(epoch)));
    }

    /**
     * Makes all mounts flush their journals and return their leases, and grants none until {@link #resumeLeases}. Completes with the
     * sessions that have not responded. Only one caller may suspend the leases at a time.
     */
    public CompletableFuture<List<SessionId>> suspendLeases() {
        leasesSuspended = true;
        return read(names -> names.leases().journals()).thenCompose(leases::unflushed);
    }

    public void resumeLeases() {
        leasesSuspended = false;
    }

    public boolean areLeasesSuspended() {
        return leasesSuspended;
    }

    /**
     * Completes when the state includes all changes made under leases so far, except those of mounts that are
     * unreachable or take seconds to flush.
     */
    public CompletableFuture<Void> awaitJournals() {
        return read(names -> names.leases().journals()).thenCompose(leases::barrier);
    }

    /** As {@link #readCurrent}, also with the position in the log of the state that is read. */
    public <R> CompletableFuture<R> readWithPosition(long session, BiFunction<NamesReader, LogPosition, R> question) {
        return leases.retrying(() -> group.readBarrier().thenApply(passed -> {
            try (StateView view = group.view(KvStore.NEWEST)) {
                return LeaseWaits.answer(
                        new NamesReader(view), session, names -> question.apply(names, LogPositions.of(view)));
            }
        }));
    }

    /** Reads this replica's state, which may be stale. */
    public <R> R readHere(Function<NamesReader, R> question) {
        try (StateView view = group.view(KvStore.NEWEST)) {
            return question.apply(new NamesReader(view));
        }
    }

    /** Takes a Raft snapshot of this replica. */
    public CompletableFuture<Void> snapshot() {
        return group.snapshot();
    }

    /** The Raft term, as this process knows it. */
    public long term() {
        return group.leadership().term();
    }

    /** Whether this process leads. */
    public boolean leads() {
        return group.leadership().leads();
    }

    /** The failure of a process that does not lead. */
    public NotLeaderException notLeader() {
        return new NotLeaderException(group.leadership().leaderRaftAddress());
    }

    /** Sends the results of these futures as replies. */
    public Replies replies() {
        return replies;
    }

    /** Every mount opens a session before it operates on names, so the first command ever is one of these. */
    private <O extends MessageLite> CompletableFuture<O> propose(NamesCommand.Builder command, O outcome) {
        return group.propose(Proposal.idempotent(
                new MessageCommand<>(command.setRootOwner(rootOwner).build(), outcome)));
    }
}
