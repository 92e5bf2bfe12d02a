package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ChunkIdRange;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.common.ShardIds;
import io.dbfs.machine.ReplicatedGroup.Leadership;
import io.dbfs.machine.ReservedIds;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.TimelineCommand;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Issues the chunk IDs of a leader, and skips those that a lost state of the cluster may have issued. No method blocks. */
final class ChunkIds {
    private static final int RANGE = 4096;

    private final ContentsGroup group;
    private final ReservedIds reserved = new ReservedIds(RANGE, this::reserve);
    private volatile long term;
    private volatile CompletableFuture<Void> begun = CompletableFuture.completedFuture(null);

    ChunkIds(ContentsGroup group) {
        this.group = group;
    }

    ReservedIds reserved() {
        return reserved;
    }

    /** Must run on the group's thread, so that its command is the first one of the term. */
    void onLeadership(Leadership now) {
        if (now.leads() && now.term() != term) {
            term = now.term();
            begun = beginTerm();
        }
    }

    private CompletableFuture<Void> beginTerm() {
        return group.readNow(ContentsView::cluster).getClusterUuid().isEmpty()
                ? CompletableFuture.completedFuture(null)
                : group.changeTimeline(Timeline.command(TimelineCommand.Kind.BEGIN_TERM));
    }

    private CompletableFuture<Void> begun() {
        if (begun.isCompletedExceptionally()) {
            begun = beginTerm();
        }
        return begun;
    }

    private CompletableFuture<Long> reserve(int count) {
        return begun().thenCompose(done -> group.reserveChunkIds(count));
    }

    /** Completes when the IDs of a node's chunks cannot be issued again, and a rollback that they reveal is recorded. */
    CompletableFuture<Void> witness(List<Long> stored) {
        return begun().thenCompose(done -> group.read(view -> highestUnissued(view, stored)))
                .thenCompose(id -> id.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : skip(id.get()).thenRun(reserved::reset).thenCompose(done -> witness(stored)));
    }

    private Optional<Long> highestUnissued(ContentsView view, List<Long> stored) {
        ContentsRecord cluster = view.cluster();
        if (!group.hasTimeline() && !cluster.getRestored() && cluster.getVoidAfterNanos() == 0) {
            // Nothing would keep the skipped chunks from being deleted as garbage.
            return Optional.empty();
        }
        Timeline timeline = view.timeline();
        long base = ChunkIdRange.first(cluster.getChunkRange());
        return stored.stream()
                .map(ShardIds::issued)
                .filter(id -> id >= base
                        && id - base < Timeline.SKIP_LIMIT
                        && timeline.isNewEvidence(id, cluster.getNextChunkId()))
                .max(Comparator.naturalOrder());
    }

    /** Before the upgrade is finalized, the counter can only advance by reservations. */
    private CompletableFuture<?> skip(long id) {
        return group.hasTimeline()
                ? group.changeTimeline(
                        Timeline.command(TimelineCommand.Kind.WITNESS).setId(id))
                : group.reserveChunkIds(Integer.MAX_VALUE);
    }
}
