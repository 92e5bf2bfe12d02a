package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.common.ChunkId;
import io.dbfs.common.DiskTopology;
import io.dbfs.common.ErasureShape;
import io.dbfs.proto.AssessLossReply;
import io.dbfs.proto.AssessLossRequest;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.EncodedState;
import io.dbfs.proto.LossPosition;
import io.dbfs.proto.NodeState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Assesses the effect of losing several nodes at once by scanning their chunks, page by page. */
public final class LossAssessment {
    /** Chunks that one request looks at. */
    private static final int VISITS_MAX = 20_000;

    private final ContentsView view;
    private final List<Integer> lost;
    private final IntPredicate alive;
    private final AssessLossReply.Builder reply = AssessLossReply.newBuilder();
    private final DiskTopology remaining;
    private final Map<ErasureShape, Boolean> fitting = new HashMap<>();
    private int visits;
    private long lastCopies;
    private long bytesToCopy;
    private long seenBytes;

    private LossAssessment(ContentsView view, List<Integer> lost, IntPredicate alive) {
        this.view = view;
        this.lost = lost;
        this.alive = alive;
        remaining = new DiskTopology(view.nodes().stream()
                .filter(node -> node.getState() == NodeState.ACTIVE
                        && !node.getDisk().getMetadataOnly()
                        && !lost.contains(node.getNodeId()))
                .map(FailureDomain::of)
                .map(domain -> new DiskTopology.Disk(domain.zone(), domain.host()))
                .toList());
    }

    /**
     * Assesses the next part.
     *
     * @param alive whether a node's copies can be read now
     */
    public static AssessLossReply page(ContentsView view, AssessLossRequest request, IntPredicate alive) {
        List<Integer> lost = request.getNodesList().stream().distinct().sorted().toList();
        return new LossAssessment(view, lost, alive).from(request.getAfter());
    }

    private AssessLossReply from(LossPosition after) {
        for (int node : lost) {
            if (node >= after.getNode()) {
                visit(node, node == after.getNode() ? after.getChunk() : 0);
                if (reply.hasNext()) {
                    break;
                }
            }
        }
        return reply.setLastCopies(lastCopies)
                .setBytesToCopy(bytesToCopy)
                .setSeenBytes(seenBytes)
                .build();
    }

    private void visit(int node, long after) {
        view.chunksOn(node, after, chunk -> {
            ChunkId owner = view.owner(chunk);
            view.chunk(owner).ifPresent(record -> {
                seenBytes += Redundancy.storedBytes(record, other -> other == node);
                if (isFirst(owner, record, new NodeChunk(node, chunk))) {
                    assess(owner, record);
                }
            });
            boolean full = ++visits >= VISITS_MAX || reply.getLostCount() >= ContentsLimits.REPLY_ENTRIES_MAX;
            if (full) {
                reply.setNext(LossPosition.newBuilder().setNode(node).setChunk(chunk.value()));
            }
            return !full;
        });
    }

    /** Whether the chunk is visited for the first time: it may be on several of the nodes. */
    private boolean isFirst(ChunkId chunk, ChunkRecord record, NodeChunk file) {
        return Stream.concat(
                        record.getReplicasList().stream().map(node -> new NodeChunk(node, chunk)),
                        Redundancy.allShards(record)
                                .map(shard -> new NodeChunk(shard.getNodeId(), new ChunkId(shard.getId()))))
                .filter(held -> lost.contains(held.node()))
                .min(Comparator.comparingInt(NodeChunk::node))
                .orElse(file)
                .equals(file);
    }

    private void assess(ChunkId chunk, ChunkRecord record) {
        IntPredicate remains = alive.and(node -> !lost.contains(node));
        int left = Redundancy.fatalDisks(record, remains);
        boolean isWeakened = Redundancy.fatalDisks(record, alive) != left;
        if (!isWeakened && (left == 0 || left >= fatalDisksIfIntact(record))) {
            // The chunk is already unreadable, or is complete without these nodes.
            return;
        }
        if (left == 0) {
            reply.addLost(LostChunks.describe(view, chunk, record, alive));
            return;
        }
        lastCopies += left == 1 ? 1 : 0;
        long replicas = record.getCounted().getState().getTargetReplicas();
        if (replicas > 1
                && record.getStripesList().stream()
                        .map(ErasureShape::of)
                        .noneMatch(shape -> fitting.computeIfAbsent(shape, remaining::fits))) {
            bytesToCopy += replicas * record.getLength();
            reply.setReleasedBytes(reply.getReleasedBytes() + Redundancy.storedBytes(record, remains));
            return;
        }
        IntPredicate replaced =
                isWeakened ? alive.and(node -> !record.getDamagedList().contains(node)) : node -> true;
        bytesToCopy += Redundancy.storedBytes(record, replaced.and(lost::contains));
    }

    private int fatalDisksIfIntact(ChunkRecord record) {
        if (record.getStripesCount() == 0) {
            return ReplicaCounts.owed(view.cluster(), record);
        }
        EncodedState state = record.getCounted().getState();
        int ofStripe = state.getParityShards() + 1;
        return record.getReplicasCount() == 0 ? ofStripe : Math.min(state.getTargetReplicas(), ofStripe);
    }
}
