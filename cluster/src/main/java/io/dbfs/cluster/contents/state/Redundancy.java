package io.dbfs.cluster.contents.state;

import io.dbfs.common.DiskTopology;
import io.dbfs.common.ErasureShape;
import io.dbfs.proto.ChunkRecordOrBuilder;
import io.dbfs.proto.Shard;
import io.dbfs.proto.Stripe;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Evaluates the replicas and stripes of a chunk's record. Only intact files on nodes that a predicate accepts count. */
public final class Redundancy {
    private Redundancy() {}

    /** Returns the lowest number of disk failures that can make the chunk unreadable, which is 0 if it is unreadable now. */
    public static int fatalDisks(ChunkRecordOrBuilder chunk, IntPredicate counts) {
        return fatalFailures(chunk, counts, node -> node);
    }

    static int fatalFailures(ChunkRecordOrBuilder chunk, IntPredicate counts, Function<Integer, Object> place) {
        int fatal = DiskTopology.fatalFailures(
                replicas(chunk, counts).stream().map(place).toList(), 1);
        for (Stripe stripe : chunk.getStripesList()) {
            fatal = Math.max(
                    fatal,
                    DiskTopology.fatalFailures(
                            shards(stripe, counts).stream()
                                    .map(Shard::getNodeId)
                                    .map(place)
                                    .toList(),
                            stripe.getDataShards()));
        }
        return fatal;
    }

    public static List<Integer> replicas(ChunkRecordOrBuilder chunk, IntPredicate counts) {
        return chunk.getReplicasList().stream()
                .filter(node -> counts.test(node) && !chunk.getDamagedList().contains(node))
                .toList();
    }

    /** Returns the preferred shard of each index. */
    public static List<Shard> shards(Stripe stripe, IntPredicate counts) {
        Map<Integer, Shard> byIndex = new TreeMap<>();
        stripe.getShardsList().stream()
                .filter(shard -> !shard.getDamaged() && counts.test(shard.getNodeId()))
                .forEach(shard -> byIndex.putIfAbsent(shard.getIndex(), shard));
        return List.copyOf(byIndex.values());
    }

    /** Returns the number of shards beyond those that a read needs. It is negative if the stripe is unreadable. */
    public static int spare(Stripe stripe, IntPredicate counts) {
        return shards(stripe, counts).size() - stripe.getDataShards();
    }

    /** Returns the stripe with the most spare shards. If none is readable, the other nodes count as well. */
    public static Optional<Stripe> bestStripe(ChunkRecordOrBuilder chunk, IntPredicate counts) {
        return chunk.getStripesList().stream()
                .max(Comparator.<Stripe>comparingInt(stripe -> Math.max(-1, spare(stripe, counts)))
                        .thenComparingInt(stripe -> spare(stripe, node -> true)));
    }

    /** Returns all recorded shards, including damaged ones. */
    public static Stream<Shard> allShards(ChunkRecordOrBuilder chunk) {
        return chunk.getStripesList().stream().flatMap(stripe -> stripe.getShardsList().stream());
    }

    /** Returns the size of all recorded replicas and shards on some nodes, including damaged ones. */
    public static long storedBytes(ChunkRecordOrBuilder chunk, IntPredicate on) {
        long bytes = chunk.getReplicasList().stream().filter(on::test).count() * chunk.getLength();
        for (Stripe stripe : chunk.getStripesList()) {
            bytes += stripe.getShardsList().stream()
                            .filter(shard -> on.test(shard.getNodeId()))
                            .count()
                    * ErasureShape.of(stripe).shardBytes(chunk.getLength());
        }
        return bytes;
    }

    /** Returns the space that some of the chunk's bytes take on all nodes. */
    static long spaceOf(ChunkRecordOrBuilder chunk, long bytes) {
        if (chunk.getStripesCount() == 0) {
            return bytes * chunk.getReplicasCount();
        }
        long stored = storedBytes(chunk, node -> true);
        // Clones can refer to a chunk so often that the plain product would overflow.
        return bytes / chunk.getLength() * stored + bytes % chunk.getLength() * stored / chunk.getLength();
    }
}
