package io.dbfs.cluster.leader;

import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.AbandonChunksReply;
import io.dbfs.proto.AbandonChunksRequest;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.AssessLossReply;
import io.dbfs.proto.AssessLossRequest;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.Extent;
import io.dbfs.proto.GetExtentsReply;
import io.dbfs.proto.GetExtentsRequest;
import io.dbfs.proto.ListLostReply;
import io.dbfs.proto.ListLostRequest;
import io.dbfs.proto.OpenReply;
import io.dbfs.proto.OpenRequest;
import io.dbfs.proto.ReportBadReplicaReply;
import io.dbfs.proto.ReportBadReplicaRequest;
import io.dbfs.proto.StatReply;
import io.dbfs.proto.StatRequest;
import io.dbfs.proto.TouchOperation;
import io.dbfs.raft.Replies;
import io.dbfs.support.invalidation.InvalidationSubscribers;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Serves a cluster's clients. No method blocks. */
final class ContentsService extends ContentsGrpc.ContentsImplBase {
    /** Chunks that one request may abandon. */
    private static final int ABANDONED_MAX = 1000;

    private final ContentsGroup group;
    private final ClusterLeader leader;
    private final Replies replies;
    private final ContentsQueries queries;
    private final PackedReplies packed;
    private final Allocator allocator;
    private final InvalidationSubscribers subscribers;

    ContentsService(
            ContentsGroup group,
            ClusterLeader leader,
            Replies replies,
            ContentsQueries queries,
            PackedReplies packed,
            Allocator allocator,
            InvalidationSubscribers subscribers) {
        this.group = group;
        this.leader = leader;
        this.replies = replies;
        this.queries = queries;
        this.packed = packed;
        this.allocator = allocator;
        this.subscribers = subscribers;
    }

    @Override
    public void execute(ContentsOperation request, StreamObserver<ContentsOutcome> observer) {
        // The client caches the file's attributes after changing it, so it needs later invalidations.
        subscribers.subscribe(request.getOp().getClient(), changed(request));
        boolean hasRoom = leader.space().hasRoom();
        // A mirror copies file by file. With hundreds in one commit it would be late, and no client would wait for it
        // any more.
        boolean takesBatches = hasRoom && !leader.awaitsCopies();
        replies.send(
                "execute " + request.getOperationCase(),
                propose(request, hasRoom)
                        .thenCompose(outcome -> invalidate(request, outcome))
                        .thenCompose(outcome -> copy(request, outcome))
                        .thenApply(outcome -> outcome.toBuilder()
                                .setAcceptsInitialize(takesBatches && knowsInitialize())
                                .setAcceptsPacks(acceptsPacks(request))
                                .build()),
                ContentsOutcome.getDefaultInstance(),
                observer);
    }

    @Override
    public void open(OpenRequest request, StreamObserver<OpenReply> observer) {
        subscribers.subscribe(request.getWatchedBy(), List.of(request.getInode()));
        replies.send(
                "open",
                group.readForClient(view -> queries.open(view.at(request.getEpoch()), request))
                        .thenCompose(reply -> packed.open(reply, PackedReplies.inlined(request))),
                OpenReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void getExtents(GetExtentsRequest request, StreamObserver<GetExtentsReply> observer) {
        subscribers.subscribe(request.getWatchedBy(), List.of(request.getInode()));
        CompletableFuture<GetExtentsReply> stored = request.getFromMirror()
                ? group.read(view -> queries.extents(view.at(request.getEpoch()), request))
                : group.readForClient(view -> queries.extents(view.at(request.getEpoch()), request));
        replies.send(
                "getExtents",
                request.getLocatePacks() ? stored : stored.thenCompose(packed::extents),
                GetExtentsReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void stat(StatRequest request, StreamObserver<StatReply> observer) {
        subscribers.subscribe(request.getWatchedBy(), request.getInodesList());
        replies.send(
                "stat",
                group.readForClient(view -> queries.stat(view.at(request.getEpoch()), request))
                        .thenCompose(packed::stat),
                StatReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void allocate(AllocateRequest request, StreamObserver<AllocateReply> observer) {
        CompletableFuture<AllocateReply> reply = leader.ready()
                ? allocator.allocate(request)
                : CompletableFuture.completedFuture(AllocateReply.newBuilder()
                        .setRefusal(replies.notLeader())
                        .build());
        replies.send("allocate", reply, AllocateReply.getDefaultInstance(), observer);
    }

    @Override
    public void listLost(ListLostRequest request, StreamObserver<ListLostReply> observer) {
        replies.send(
                "listLost",
                group.read(view -> leader.lostChunks().list(view, request)),
                ListLostReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void assessLoss(AssessLossRequest request, StreamObserver<AssessLossReply> observer) {
        replies.send(
                "assessLoss",
                group.read(
                        view -> queries.assessLoss(view, request, group.group().members())),
                AssessLossReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void reportBadReplica(ReportBadReplicaRequest request, StreamObserver<ReportBadReplicaReply> observer) {
        ReportBadReplicaReply.Builder reply = ReportBadReplicaReply.newBuilder();
        if (leader.ready()) {
            leader.verify(request.getNodeId(), new ChunkId(request.getChunkId()));
        } else {
            reply.setRefusal(replies.notLeader());
        }
        observer.onNext(reply.build());
        observer.onCompleted();
    }

    @Override
    public void abandonChunks(AbandonChunksRequest request, StreamObserver<AbandonChunksReply> observer) {
        replies.send("abandonChunks", abandon(request), AbandonChunksReply.getDefaultInstance(), observer);
    }

    private CompletableFuture<AbandonChunksReply> abandon(AbandonChunksRequest request) {
        if (request.getChunksCount() > ABANDONED_MAX) {
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EINVAL,
                    "chunks: " + request.getChunksCount() + " (expected: at most " + ABANDONED_MAX + ")"));
        }
        return group.propose(LeaderCommands.abandon(request.getChunksList()))
                .thenApply(outcome -> AbandonChunksReply.newBuilder()
                        .setRefusal(outcome.getRefusal())
                        .build());
    }

    /** Refuses operations that this version does not know: in the log they would halt every replica. */
    private CompletableFuture<ContentsOutcome> propose(ContentsOperation request, boolean hasRoom) {
        if (request.getOperationCase() == ContentsOperation.OperationCase.OPERATION_NOT_SET
                || (request.hasInitialize() && group.leads() && !knowsInitialize())
                || (request.getClone().getSourceEpoch() != 0
                        && group.leads()
                        && group.group().featureLevel() < FeatureLevel.RELEASE_0_3)) {
            return CompletableFuture.completedFuture(ContentsOutcome.newBuilder()
                    .setRefusal(Refusals.of(Errno.EOPNOTSUPP, "operation unknown to this version"))
                    .build());
        }
        if (growsTheState(request) && !hasRoom && group.leads()) {
            if (leader.space().isYielding()) {
                return CompletableFuture.failedFuture(new NotLeaderException(""));
            }
            return CompletableFuture.completedFuture(ContentsOutcome.newBuilder()
                    .setRefusal(Refusals.of(
                            Errno.ENOSPC, "only the reserve is left on the disk of the leader or of too many voters"))
                    .build());
        }
        return group.execute(request);
    }

    /**
     * Delays the reply until all other mounts have invalidated the file, which gives close-to-open consistency without a request
     * at open.
     */
    private CompletableFuture<ContentsOutcome> invalidate(ContentsOperation request, ContentsOutcome outcome) {
        if (Refusals.refused(outcome.getRefusal())) {
            return CompletableFuture.completedFuture(outcome);
        }
        return subscribers
                .contentsChanged(changed(request), request.getOp().getClient())
                .thenApply(notified -> outcome);
    }

    /** Delays the reply until the cluster's mirror has the change, if that is wanted. */
    private CompletableFuture<ContentsOutcome> copy(ContentsOperation request, ContentsOutcome outcome) {
        boolean matters = !request.hasTouch() && !request.hasDrop() && !Refusals.refused(outcome.getRefusal());
        return matters ? leader.copied().thenApply(copied -> outcome) : CompletableFuture.completedFuture(outcome);
    }

    private static List<Long> changed(ContentsOperation request) {
        return switch (request.getOperationCase()) {
            case COMMIT -> List.of(request.getCommit().getInode());
            case INITIALIZE ->
                request.getInitialize().getFilesList().stream()
                        .map(CommitOperation::getInode)
                        .toList();
            case APPEND -> List.of(request.getAppend().getInode());
            case SET_CONTENTS -> List.of(request.getSetContents().getInode());
            case DROP -> request.getDrop().getInodesList();
            case CLONE -> List.of(request.getClone().getTarget());
            case TOUCH ->
                request.getTouch().getAccessesList().stream()
                        .map(TouchOperation.Access::getInode)
                        .toList();
            case OPERATION_NOT_SET -> List.of();
        };
    }

    private boolean acceptsPacks(ContentsOperation request) {
        return (request.getCommit().getNewChunksCount() > 0
                        || request.getInitialize().hasPack())
                && group.group().featureLevel() >= FeatureLevel.RELEASE_0_4
                && allocator.hasAmpleSpace();
    }

    private boolean knowsInitialize() {
        return group.group().featureLevel() >= FeatureLevel.LOCAL_DECISIONS;
    }

    /**
     * Whether the operation adds data to the replicated state, which every node stores. The first contents of leased files may use the reserve,
     * because their programs have closed them already.
     */
    private static boolean growsTheState(ContentsOperation request) {
        if (request.hasClone()) {
            return true;
        }
        List<Extent> extents = request.hasAppend()
                ? request.getAppend().getExtentsList()
                : request.getCommit().getExtentsList();
        return extents.stream().anyMatch(Extent::hasInline);
    }
}
