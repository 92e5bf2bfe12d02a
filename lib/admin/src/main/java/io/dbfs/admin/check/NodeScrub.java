package io.dbfs.admin.check;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.GetScrubReply;
import io.dbfs.proto.GetScrubRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.ScrubPass;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node and its scrub status.
 *
 * @param reply empty if the node has not answered
 */
record NodeScrub(ListedNode node, Optional<GetScrubReply> reply) {
    /** Asks all of these nodes at once. */
    static List<NodeScrub> ask(SystemAccess system, List<ListedNode> nodes) {
        Map<ListedNode, GetScrubRequest> requests = new LinkedHashMap<>();
        nodes.forEach(node -> requests.put(
                node,
                GetScrubRequest.newBuilder()
                        .setNodeId(node.getRecord().getNodeId())
                        .build()));
        Map<ListedNode, GetScrubReply> replies = system.each(requests, ScrubGrpc.getGetScrubMethod());
        return nodes.stream()
                .map(node -> new NodeScrub(node, Optional.ofNullable(replies.get(node))))
                .toList();
    }

    /** Whether the node has found its copy of a chunk damaged, and not replaced it yet. */
    boolean isDamaged(ChunkId chunk) {
        return reply.filter(known -> known.getWaitingList().contains(chunk.value()))
                .isPresent();
    }

    /**
     * Returns the start of the scrub that has verified the node's replica of a chunk. It is empty if the node does not respond, or no scrub
     * that began after the write has reached the chunk.
     */
    Optional<Instant> verifiedSince(ChunkId chunk, Instant written) {
        return reply.flatMap(known -> passOf(chunk, known))
                .map(pass -> Instant.ofEpochMilli(pass.getBeganMillis()))
                .filter(began -> !began.isBefore(written.truncatedTo(ChronoUnit.MILLIS)))
                .map(began -> began.truncatedTo(ChronoUnit.SECONDS));
    }

    private static Optional<ScrubPass> passOf(ChunkId chunk, GetScrubReply known) {
        if (known.hasCurrent()
                && Long.compareUnsigned(chunk.value(), known.getCurrent().getPosition()) <= 0) {
            return Optional.of(known.getCurrent());
        }
        return known.hasLast() ? Optional.of(known.getLast()) : Optional.empty();
    }
}
