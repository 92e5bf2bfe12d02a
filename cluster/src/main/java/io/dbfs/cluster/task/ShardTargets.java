package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.DomainCount;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.cluster.contents.state.StripeSpread;
import io.dbfs.cluster.member.Candidate;
import io.dbfs.cluster.member.FillLevels;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.WantedClass;
import io.dbfs.common.ChunkId;
import io.dbfs.common.DiskTopology;
import io.dbfs.common.ErasureShape;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.Shard;
import io.dbfs.proto.Stripe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses disks for the shards and replicas of encoded chunks. Equal inputs give equal choices. Immutable. */
final class ShardTargets {
    private final List<Candidate> candidates;
    private final List<FailureDomain> expected;
    private final DiskTopology topology;
    private final boolean hasZones;
    private final Map<Integer, FailureDomain> active;
    private final Map<ErasureShape, Boolean> fitting = new ConcurrentHashMap<>();
    private final Map<ErasureShape, Integer> tolerances = new ConcurrentHashMap<>();
    /** The disks that each one should take data from. */
    private final Map<Integer, List<Integer>> fuller = new HashMap<>();

    /** Takes the present state of the nodes. */
    ShardTargets(NodeMonitor nodes, boolean rebalances) {
        candidates = nodes.candidatesAsReported();
        expected = nodes.expectedDisks();
        topology = new DiskTopology(expected.stream()
                .map(domain -> new DiskTopology.Disk(domain.zone(), domain.host()))
                .toList());
        hasZones = topology.hasZones();
        active = nodes.records().stream()
                .filter(node -> node.getState() == NodeState.ACTIVE)
                .collect(Collectors.toMap(NodeRecord::getNodeId, FailureDomain::of));
        if (rebalances) {
            FillLevels levels = nodes.fillLevels();
            candidates.forEach(disk ->
                    fuller.put(disk.nodeId(), levels.fullerThan(disk.nodeId(), RebalancePlanner.END_DIFFERENCE)));
        }
    }

    boolean fits(ErasureShape shape) {
        return fitting.computeIfAbsent(shape, topology::fits);
    }

    /** Returns how many hosts an evenly spread stripe survives. */
    int toleratedHosts(ErasureShape shape) {
        return tolerances.computeIfAbsent(shape, topology::toleratedHosts);
    }

    /** Returns how many hosts these shards survive. */
    int toleratedHosts(ErasureShape shape, Stream<Shard> shards) {
        return DiskTopology.fatalFailures(domains(shards.map(Shard::getNodeId).toList()), shape.data()) - 1;
    }

    boolean isActive(int node) {
        return active.containsKey(node);
    }

    private Optional<FailureDomain> domain(int node) {
        return Optional.ofNullable(active.get(node));
    }

    StripeSpread spread(Stripe stripe) {
        return new StripeSpread(stripe, hasZones, this::domain);
    }

    /** Places as many of the shards that a stripe lacks as possible. */
    List<Shard> missing(ChunkId chunk, Stripe stripe, int shardBytes, DiskClass wanted) {
        StripeSpread spread = spread(stripe);
        List<Shard> present = Redundancy.shards(stripe, this::isActive);
        List<Shard> added = new ArrayList<>();
        // A shard that is only on the wrong disk is less urgent than one that is gone.
        List<Integer> indexes = IntStream.range(0, ErasureShape.of(stripe).shards())
                .filter(spread::lacks)
                .boxed()
                .sorted(Comparator.comparing(index -> present.stream().anyMatch(shard -> shard.getIndex() == index)))
                .toList();
        for (int index : indexes) {
            best(chunk, spread, shardBytes, wanted, disk -> true).ifPresent(disk -> {
                Shard shard = shardOn(disk, index);
                spread.add(shard, disk.domain());
                added.add(shard);
            });
        }
        return added;
    }

    /** Finds a shard of a complete stripe that can move to a host with fewer of them, if the stripe could survive more hosts. */
    Optional<Shard> spreading(ChunkId chunk, Stripe stripe, int shardBytes) {
        ErasureShape shape = ErasureShape.of(stripe);
        if (toleratedHosts(shape, stripe.getShardsList().stream()) >= toleratedHosts(shape)) {
            return Optional.empty();
        }
        StripeSpread spread = spread(stripe);
        return move(
                chunk,
                stripe,
                shardBytes,
                (from, to) -> to.hasHeadroom() && spread.onHost(to.domain()) + 1 < spread.onHost(from.domain()));
    }

    /** Finds a shard of a complete stripe that can move to the disk class of its policy. */
    Optional<Shard> migration(ChunkId chunk, Stripe stripe, int shardBytes, DiskClass wanted) {
        return wanted == WantedClass.ANY
                ? Optional.empty()
                : move(chunk, stripe, shardBytes, (from, to) -> from.diskClass() != wanted && to.suits(wanted));
    }

    /** Finds a shard of a complete stripe that can move to an emptier disk. */
    Optional<Shard> rebalancing(ChunkId chunk, Stripe stripe, int shardBytes) {
        return fuller.isEmpty()
                ? Optional.empty()
                : move(
                        chunk,
                        stripe,
                        shardBytes,
                        (from, to) ->
                                fuller.getOrDefault(to.nodeId(), List.of()).contains(from.nodeId()));
    }

    /** A move never concentrates a stripe on fewer hosts. */
    private Optional<Shard> move(
            ChunkId chunk, Stripe stripe, int shardBytes, BiPredicate<Candidate, Candidate> improves) {
        return IntStream.range(0, stripe.getShardsCount())
                .boxed()
                .flatMap(at -> candidates.stream()
                        .filter(from -> from.nodeId() == stripe.getShards(at).getNodeId()
                                && candidates.stream().anyMatch(to -> improves.test(from, to)))
                        .flatMap(from -> {
                            StripeSpread others =
                                    spread(stripe.toBuilder().removeShards(at).build());
                            return best(
                                    chunk,
                                    others,
                                    shardBytes,
                                    WantedClass.ANY,
                                    to -> improves.test(from, to)
                                            && others.onHost(to.domain()) <= others.onHost(from.domain()))
                                    .stream();
                        })
                        .map(to -> shardOn(to, stripe.getShards(at).getIndex())))
                .findFirst();
    }

    private Optional<Candidate> best(
            ChunkId chunk, StripeSpread spread, int shardBytes, DiskClass wanted, Predicate<Candidate> isEligible) {
        return candidates.stream()
                .filter(disk -> disk.freeBytes() > shardBytes
                        && isEligible.test(disk)
                        && spread.admits(disk.nodeId(), disk.domain()))
                .max(Comparator.comparing(Candidate::hasHeadroom)
                        .thenComparingInt(disk -> -spread.onHost(disk.domain()))
                        .thenComparingInt(disk -> disk.preference(wanted))
                        .thenComparingDouble(disk -> draw(chunk, disk)));
    }

    private static Shard shardOn(Candidate disk, int index) {
        return Shard.newBuilder().setIndex(index).setNodeId(disk.nodeId()).build();
    }

    /** Whether replicas on these nodes are enough, and are in as many zones and on as many hosts as possible. */
    boolean suffice(List<Integer> holders, int wanted) {
        return holders.size() >= wanted
                && DomainCount.of(domains(holders))
                        .covers(DomainCount.of(expected).atMost(wanted));
    }

    /** Chooses the disk of the next replica. Decoding needs more space, so it leaves the headroom of each disk. */
    Optional<Integer> replica(ChunkId chunk, List<Integer> holders, int length, DiskClass wanted) {
        List<FailureDomain> used = domains(holders);
        int farthest = expected.stream()
                .mapToInt(domain -> domain.distance(used))
                .max()
                .orElse(0);
        return candidates.stream()
                .filter(disk -> disk.hasHeadroom()
                        && disk.freeBytes() >= length
                        && !holders.contains(disk.nodeId())
                        && disk.domain().distance(used) == farthest)
                .max(Comparator.<Candidate>comparingInt(disk -> disk.preference(wanted))
                        .thenComparingDouble(disk -> draw(chunk, disk)))
                .map(Candidate::nodeId);
    }

    private List<FailureDomain> domains(List<Integer> nodes) {
        return nodes.stream().flatMap(node -> domain(node).stream()).toList();
    }

    /** Weighted rendezvous hashing: each disk has the highest value for a share of the chunks that equals its share of the free space. */
    private static double draw(ChunkId chunk, Candidate disk) {
        return disk.freeBytes()
                / -Math.log(new SplittableRandom(chunk.value() ^ Long.reverse(disk.nodeId())).nextDouble());
    }
}
