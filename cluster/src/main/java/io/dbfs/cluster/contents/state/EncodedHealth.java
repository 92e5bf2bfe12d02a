package io.dbfs.cluster.contents.state;

import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ChunkRecordOrBuilder;
import io.dbfs.proto.ContentsRecordOrBuilder;
import io.dbfs.proto.EncodedState;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.Stripe;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * The condition of a chunk that has shards.
 *
 * @param degraded whether none of its layouts is complete
 * @param misplaced whether a layout is complete, but none is spread well enough
 */
public record EncodedHealth(EncodedState state, boolean degraded, boolean misplaced) {
    /** Degraded stripes follow all replicated chunks in the repair index, so that the two searches do not slow each other. */
    private static final int FIRST_RANK = 16;

    static EncodedHealth of(
            ContentsRecordOrBuilder cluster, ChunkRecordOrBuilder chunk, IntFunction<Optional<NodeRecord>> nodes) {
        IntFunction<Optional<FailureDomain>> domains = activeDomains(nodes);
        IntPredicate counts = node -> nodes.apply(node)
                .filter(known -> known.getState() == NodeState.ACTIVE)
                .isPresent();
        Stripe best = Redundancy.bestStripe(chunk, counts).orElseThrow();
        int wanted = ReplicaCounts.wanted(cluster, chunk);
        boolean isReplicated = Redundancy.replicas(chunk, counts).size() >= wanted;
        boolean isEncoded = chunk.getStripesList().stream()
                .anyMatch(stripe -> Redundancy.spare(stripe, counts) == stripe.getParityShards());
        return new EncodedHealth(
                EncodedState.newBuilder()
                        .setDataShards(best.getDataShards())
                        .setParityShards(best.getParityShards())
                        .setTargetReplicas(wanted)
                        .setFatalDisks(Redundancy.fatalDisks(chunk, counts))
                        .setFatalHosts(Redundancy.fatalFailures(chunk, counts, domains::apply))
                        .build(),
                !isReplicated && !isEncoded,
                !isReplicated
                        && isEncoded
                        && chunk.getStripesList().stream().noneMatch(stripe -> isSpread(cluster, stripe, nodes)));
    }

    /** Whether a stripe is complete on active nodes, and survives any host or zone. */
    static boolean isSpread(ContentsRecordOrBuilder cluster, Stripe stripe, IntFunction<Optional<NodeRecord>> nodes) {
        return new StripeSpread(stripe, cluster.getSpreadZones() > 1, activeDomains(nodes)).isComplete();
    }

    private static IntFunction<Optional<FailureDomain>> activeDomains(IntFunction<Optional<NodeRecord>> nodes) {
        return node -> nodes.apply(node)
                .filter(known -> known.getState() == NodeState.ACTIVE)
                .map(FailureDomain::of);
    }

    /** Returns the number of replicas under which a degraded chunk is listed in the repair index. */
    public static int rank(int fatalDisks) {
        return fatalDisks == 0 ? 0 : FIRST_RANK + fatalDisks;
    }

    int waitsAt() {
        return degraded ? rank(state.getFatalDisks()) + 1 : 0;
    }

    boolean isRecordedIn(ChunkRecord chunk) {
        return state.equals(chunk.getCounted().getState())
                && waitsAt() == chunk.getWaitsAt()
                && misplaced == chunk.getMisplaced();
    }
}
