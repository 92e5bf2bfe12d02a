package io.dbfs.cluster.member;

import com.google.protobuf.MessageLite;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.common.Refusals;
import io.dbfs.common.TimeSource;
import io.dbfs.machine.BatchCommand;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.ContentsOutcome;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.LockReply;
import io.dbfs.proto.LockRequest;
import io.dbfs.proto.OpId;
import io.dbfs.proto.ReserveChunkIds;
import io.dbfs.proto.TimelineCommand;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Typed access to the contents' Raft group. Thread-safe; no method blocks. */
public final class ContentsGroup {
    /** More are proposed one by one. */
    private static final int BATCH_COMMANDS_MAX = 100;

    private static final int BATCH_BYTES_MAX = 1 << 20;

    private final ReplicatedGroup group;
    private final ServingLease serving;

    public ContentsGroup(ReplicatedGroup group) {
        this(group, System::nanoTime);
    }

    /** {@code nanoClock}: monotonic clock, in nanoseconds. */
    public ContentsGroup(ReplicatedGroup group, LongSupplier nanoClock) {
        this.group = group;
        this.serving = new ServingLease(
                nanoClock,
                TimeSource.SYSTEM::epochNanos,
                () -> readNow(ContentsView::cluster).getDuty());
        group.addListener(now -> serving.reset());
    }

    /** Whether clients are served, see {@link ServingLease}. */
    public ServingLease serving() {
        return serving;
    }

    /** The untyped group, for membership and leadership. */
    public ReplicatedGroup group() {
        return group;
    }

    /** Whether this replica leads, to its knowledge. */
    public boolean leads() {
        return group.leadership().leads();
    }

    /** Proposes a client's operation with the client's own request id. Fails as {@link #readForClient}. */
    public CompletableFuture<ContentsOutcome> execute(ContentsOperation operation) {
        return propose(
                operation.getOp(),
                ContentsCommand.newBuilder().setOperation(operation).build(),
                ContentsOutcome.getDefaultInstance());
    }

    /** Proposes a lock request with the client's own request id. Fails as {@link #readForClient}. */
    public CompletableFuture<LockReply> lock(LockRequest request) {
        return propose(
                request.getOp(), ContentsCommand.newBuilder().setLock(request).build(), LockReply.getDefaultInstance());
    }

    private <O extends MessageLite> CompletableFuture<O> propose(OpId op, ContentsCommand command, O outcome) {
        if (!serving.isValid()) {
            return notServing();
        }
        return group.propose(new Proposal<>(
                op.getClient(), op.getSequence(), op.getAcknowledgedBelow(), new MessageCommand<>(command, outcome)));
    }

    /** Proposes an internal command; all of these may be repeated safely. */
    public CompletableFuture<InternalOutcome> propose(ContentsCommand command) {
        return group.propose(internal(command));
    }

    /**
     * Proposes internal commands that belong together and returns their outcomes, in order. They are one log entry once all members
     * know batches. No command of a client is applied between them then, so they must be small.
     */
    public List<CompletableFuture<InternalOutcome>> propose(List<ContentsCommand> commands) {
        List<Proposal<InternalOutcome>> proposals =
                commands.stream().map(ContentsGroup::internal).toList();
        if (!isBatch(proposals)) {
            return proposals.stream().map(group::propose).toList();
        }
        CompletableFuture<BatchCommand.Outcome<InternalOutcome>> batch = group.proposeBatch(BatchCommand.of(proposals));
        return IntStream.range(0, proposals.size())
                .mapToObj(at ->
                        batch.thenApply(outcome -> outcome.outcomes().get(at).orElseThrow()))
                .toList();
    }

    private boolean isBatch(List<Proposal<InternalOutcome>> proposals) {
        long bytes = proposals.stream()
                .mapToLong(proposal -> proposal.command().encodedBytes())
                .sum();
        return group.featureLevel() >= FeatureLevel.LOCAL_DECISIONS
                && proposals.size() > 1
                && proposals.size() <= BATCH_COMMANDS_MAX
                && bytes <= BATCH_BYTES_MAX;
    }

    private static Proposal<InternalOutcome> internal(ContentsCommand command) {
        return Proposal.idempotent(new MessageCommand<>(command, InternalOutcome.getDefaultInstance()));
    }

    /** Returns whether the feature level allows {@link #changeTimeline}. */
    public boolean hasTimeline() {
        return group.featureLevel() >= FeatureLevel.RELEASE_0_4;
    }

    /** Applies a command on the timeline of the chunk IDs. Does nothing before the upgrade is finalized. */
    public CompletableFuture<Void> changeTimeline(TimelineCommand.Builder command) {
        return hasTimeline()
                ? propose(ContentsCommand.newBuilder().setTimeline(command).build())
                        .thenAccept(outcome -> Refusals.check(outcome.getRefusal()))
                : CompletableFuture.completedFuture(null);
    }

    /** Reserves consecutive chunk ids and returns the first. */
    public CompletableFuture<Long> reserveChunkIds(int count) {
        return propose(ContentsCommand.newBuilder()
                        .setReserveChunkIds(ReserveChunkIds.newBuilder().setCount(count))
                        .build())
                .thenApply(outcome -> {
                    Refusals.check(outcome.getRefusal());
                    return outcome.getFirstChunkId();
                });
    }

    /** Reads a state that includes everything acknowledged before this call. */
    public <T> CompletableFuture<T> read(Function<ContentsView, T> query) {
        return group.readBarrier().thenApply(ignored -> readNow(query));
    }

    /** As {@link #read}, for a client: fails as if another process led while the cluster does not serve clients. */
    public <T> CompletableFuture<T> readForClient(Function<ContentsView, T> query) {
        return confirmServing().thenApply(confirmed -> readNow(query));
    }

    /** Completes when this process has confirmed that it leads and that the cluster serves clients. */
    public CompletableFuture<Void> confirmServing() {
        return group.readBarrier()
                .thenCompose(leads -> serving.isValid() ? CompletableFuture.completedFuture(null) : notServing());
    }

    private static <T> CompletableFuture<T> notServing() {
        return CompletableFuture.failedFuture(new NotLeaderException(""));
    }

    /** Reads this replica's current state, which may be stale. */
    public <T> T readNow(Function<ContentsView, T> query) {
        try (ContentsView view = openView()) {
            return query.apply(view);
        }
    }

    /** Opens a view of this replica's current state, which the caller must close. */
    public ContentsView openView() {
        return new ContentsView(group.view(KvStore.NEWEST));
    }
}
