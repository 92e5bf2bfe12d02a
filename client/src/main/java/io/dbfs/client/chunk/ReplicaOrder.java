package io.dbfs.client.chunk;

import io.dbfs.client.model.ChunkReplica;
import io.dbfs.common.NodeId;
import io.dbfs.rpc.HostPort;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Orders replicas for a read: those without a recent failure first, then those on SSDs, then those on this host, then those with the fewest
 * outstanding reads of this mount. Thread-safe.
 */
final class ReplicaOrder {
    private static final Duration AVOIDED_AFTER_FAILURE = Duration.ofSeconds(5);

    private final Set<String> localHosts;
    private final LongSupplier nanoClock;
    private final ConcurrentMap<ChunkReplica, Node> nodes = new ConcurrentHashMap<>();

    private static final class Node {
        final boolean local;
        final AtomicInteger outstanding = new AtomicInteger();
        final AtomicLong ended = new AtomicLong();
        volatile long avoidedUntilNanos;

        Node(boolean local, long nowNanos) {
            this.local = local;
            this.avoidedUntilNanos = nowNanos;
        }
    }

    private record Rank(ChunkReplica replica, boolean avoided, boolean remote, int outstanding) {}

    ReplicaOrder(Set<String> localHosts, LongSupplier nanoClock) {
        this.localHosts = localHosts;
        this.nanoClock = nanoClock;
    }

    List<ChunkReplica> order(List<ChunkReplica> replicas, Set<NodeId> slow) {
        long now = nanoClock.getAsLong();
        // Compute the ranks once: they must not change during the sort.
        return replicas.stream()
                .map(replica -> rank(replica, now))
                .sorted(Comparator.comparing(Rank::avoided)
                        .thenComparing(rank -> slow.contains(rank.replica().node()))
                        .thenComparing(Rank::remote)
                        .thenComparingInt(Rank::outstanding))
                .map(Rank::replica)
                .toList();
    }

    private Rank rank(ChunkReplica replica, long now) {
        Node node = node(replica);
        return new Rank(replica, node.avoidedUntilNanos - now > 0, !node.local, node.outstanding.get());
    }

    /** Returns the number of reads that the node has completed. */
    long completedBy(ChunkReplica replica) {
        return node(replica).ended.get();
    }

    /**
     * Returns whether the node would already have served a read that was sent when its count of completed reads was
     * {@code completedBefore}. That is assumed if the node is idle, or has since completed twice as many reads as are
     * outstanding.
     */
    boolean isQuicker(ChunkReplica replica, long completedBefore) {
        Node node = node(replica);
        return node.avoidedUntilNanos - nanoClock.getAsLong() <= 0
                && node.ended.get() - completedBefore >= 2L * node.outstanding.get();
    }

    void started(ChunkReplica replica) {
        node(replica).outstanding.incrementAndGet();
    }

    void ended(ChunkReplica replica) {
        Node node = node(replica);
        node.outstanding.decrementAndGet();
        node.ended.incrementAndGet();
    }

    /** The node failed to reply: prefer others for a while. */
    void failed(ChunkReplica replica) {
        node(replica).avoidedUntilNanos = nanoClock.getAsLong() + AVOIDED_AFTER_FAILURE.toNanos();
    }

    /** Entries are never evicted, because there are few nodes. */
    private Node node(ChunkReplica replica) {
        return nodes.computeIfAbsent(
                replica,
                key -> new Node(
                        localHosts.contains(HostPort.parse(key.address()).host()), nanoClock.getAsLong()));
    }

    boolean isAvoided(ChunkReplica replica) {
        return node(replica).avoidedUntilNanos - nanoClock.getAsLong() > 0;
    }
}
