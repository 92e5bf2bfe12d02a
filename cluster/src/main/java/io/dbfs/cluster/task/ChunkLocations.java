package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.Health;
import io.dbfs.proto.Shard;
import io.dbfs.proto.Stripe;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Describes to readers where a chunk is. */
public final class ChunkLocations {
    private ChunkLocations() {}

    /** Lists the nodes of the best stripe as replicas too, because each of them serves the whole chunk to clients that know no shards. */
    public static ChunkInfo.Builder of(NodeMonitor nodes, ChunkId id, ChunkRecord record) {
        List<Integer> replicas = WholeReplicas.wholeFirst(record);
        Optional<Stripe> stripe = record.getStripesCount() == 0 ? Optional.empty() : usefulStripe(nodes, record);
        if (stripe.isEmpty()) {
            return nodes.chunk(id, record.getLength(), replicas);
        }
        ChunkInfo.Builder chunk = nodes.chunk(
                id,
                record.getLength(),
                Stream.concat(
                                replicas.stream(),
                                stripe.get().getShardsList().stream().map(Shard::getNodeId))
                        .distinct()
                        .toList());
        // The node that decodes knows whether a dead one is worth waiting for.
        chunk.setDeadReplica(chunk.getDeadReplica() && !replicas.isEmpty());
        return chunk.setStripe(withHealth(nodes, stripe.get()));
    }

    private static Optional<Stripe> usefulStripe(NodeMonitor nodes, ChunkRecord record) {
        IntPredicate responds = node -> nodes.health(node) == Health.HEALTHY;
        return Redundancy.bestStripe(record, responds)
                .filter(stripe -> Redundancy.spare(stripe, responds) + 1
                                >= Redundancy.replicas(record, responds).size()
                        || Redundancy.replicas(record, responds).isEmpty());
    }

    /** Returns the stripe for a node that decodes, even if the replicas are the better source. */
    public static Optional<ChunkInfo> encoded(NodeMonitor nodes, ChunkId id, ChunkRecord record) {
        return Redundancy.bestStripe(record, node -> nodes.health(node) == Health.HEALTHY)
                .map(stripe -> of(nodes, id, record)
                        .setStripe(withHealth(nodes, stripe))
                        .build());
    }

    private static Stripe withHealth(NodeMonitor nodes, Stripe stripe) {
        return stripe.toBuilder()
                .clearShards()
                .addAllShards(stripe.getShardsList().stream()
                        .filter(shard -> nodes.record(shard.getNodeId()).isPresent())
                        .map(shard -> shard.toBuilder()
                                .setUnreachable(nodes.health(shard.getNodeId()) != Health.HEALTHY)
                                .build())
                        .toList())
                .build();
    }
}
