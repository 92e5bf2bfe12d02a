package io.dbfs.cluster.contents.state;

import io.dbfs.common.ErasureShape;
import io.dbfs.proto.Shard;
import io.dbfs.proto.Stripe;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** A selection of shards on distinct disks, of which no host or zone has more than the stripe can lose. Not thread-safe. */
public final class StripeSpread {
    private final ErasureShape shape;
    private final boolean byZone;
    private final Map<Shard, FailureDomain> selected = new LinkedHashMap<>();

    /**
     * Selects from the intact shards of a stripe, in their order.
     *
     * @param domains returns nothing for a node that does not count
     */
    public StripeSpread(Stripe stripe, boolean byZone, IntFunction<Optional<FailureDomain>> domains) {
        this.shape = ErasureShape.of(stripe);
        this.byZone = byZone;
        for (Shard shard : stripe.getShardsList()) {
            domains.apply(shard.getNodeId())
                    .filter(domain ->
                            !shard.getDamaged() && lacks(shard.getIndex()) && admits(shard.getNodeId(), domain))
                    .ifPresent(domain -> add(shard, domain));
        }
    }

    public boolean lacks(int index) {
        return selected.keySet().stream().noneMatch(shard -> shard.getIndex() == index);
    }

    public boolean admits(int node, FailureDomain domain) {
        return selected.keySet().stream().noneMatch(shard -> shard.getNodeId() == node)
                && (byZone ? inZone(domain) : onHost(domain)) < shape.parity();
    }

    public int onHost(FailureDomain domain) {
        return Collections.frequency(selected.values(), domain);
    }

    private long inZone(FailureDomain domain) {
        return selected.values().stream()
                .filter(other -> other.zone().equals(domain.zone()))
                .count();
    }

    public void add(Shard shard, FailureDomain domain) {
        selected.put(shard, domain);
    }

    public List<Shard> shards() {
        return List.copyOf(selected.keySet());
    }

    public boolean isComplete() {
        return selected.size() == shape.shards();
    }
}
