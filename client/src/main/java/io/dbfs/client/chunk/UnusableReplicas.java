package io.dbfs.client.chunk;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ChunkReplica;
import io.dbfs.client.model.ShardLayout;
import io.dbfs.common.ChunkId;
import io.dbfs.common.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Replicas recently found missing or damaged. They are tried last and not reported again. Bounded; thread-safe. */
final class UnusableReplicas {
    /** A replica is used normally after this, because it may have been repaired. */
    static final Duration REMEMBERED = Duration.ofMinutes(1);

    static final int ENTRIES_MAX = 4096;

    /** Whether the replica was missing rather than damaged. */
    private final Cache<Key, Boolean> found;

    /** The layouts with which chunks had to be read through a node. The cluster may know a better one. */
    private final Cache<ChunkId, ShardLayout> indirect;

    private record Key(ChunkId chunk, NodeId node) {}

    UnusableReplicas(LongSupplier nanoClock) {
        this.found = recent(nanoClock);
        this.indirect = recent(nanoClock);
    }

    private static <K, V> Cache<K, V> recent(LongSupplier nanoClock) {
        return Caffeine.newBuilder()
                .maximumSize(ENTRIES_MAX)
                .expireAfterWrite(REMEMBERED)
                .ticker(nanoClock::getAsLong)
                .executor(Runnable::run)
                .build();
    }

    /** Records a missing or damaged replica. Returns whether it was not recorded yet. */
    boolean found(ChunkId chunk, NodeId node, boolean missing) {
        return found.asMap().put(new Key(chunk, node), missing) == null;
    }

    /** The same replicas, with the unusable ones at the end. */
    List<ChunkReplica> last(ChunkId chunk, List<ChunkReplica> order) {
        if (found.estimatedSize() == 0 || order.size() < 2) {
            return order;
        }
        List<ChunkReplica> usable = new ArrayList<>(order.size());
        List<ChunkReplica> unusable = new ArrayList<>();
        for (ChunkReplica replica : order) {
            boolean sound = found.getIfPresent(new Key(chunk, replica.node())) == null;
            (sound ? usable : unusable).add(replica);
        }
        usable.addAll(unusable);
        return usable;
    }

    /** Whether a node of the placement was found not to have the chunk. */
    boolean isOutdated(ChunkPlacement placement) {
        if (indirect.estimatedSize() > 0 && placement.layout().equals(indirect.getIfPresent(placement.chunk()))) {
            return true;
        }
        return found.estimatedSize() > 0
                && placement.replicas().stream()
                        .map(replica -> found.getIfPresent(new Key(placement.chunk(), replica.node())))
                        .anyMatch(Boolean.TRUE::equals);
    }

    void readIndirectly(ChunkPlacement placement) {
        indirect.put(placement.chunk(), placement.layout());
    }
}
