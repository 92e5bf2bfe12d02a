package io.dbfs.admin.check;

import io.dbfs.admin.tree.EncodedView;
import io.dbfs.common.DiskTopology;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chunks of a file that have their copies on the same nodes.
 *
 * @param nodes the names of the nodes that have an intact copy and are not dead, sorted
 * @param hosts of these nodes, each once, sorted
 * @param respondingHosts the same for those of these nodes that respond
 * @param missing names of nodes that should have a copy and are dead, sorted
 * @param damaged names of nodes whose copy is damaged and will be replaced, sorted
 * @param verified for each of {@code nodes} a time, in UTC, since which it has verified or written all of these copies;
 *     {@link #NOT_YET} if it has not reached one of them, or does not answer
 * @param shards null unless the chunks are erasure-coded, in which case each node has a shard instead of a replica
 */
public record CopyGroup(
        List<String> nodes,
        List<String> hosts,
        List<String> respondingHosts,
        List<String> missing,
        List<String> damaged,
        Map<String, String> verified,
        long chunks,
        long bytes,
        @Nullable Shards shards) {
    /** Sorts before all times. */
    public static final String NOT_YET = "";

    /** Merges this group with another whose replicas are on the same nodes. */
    CopyGroup and(CopyGroup other) {
        Map<String, String> earliest = new TreeMap<>(verified);
        other.verified.forEach((node, time) ->
                earliest.merge(node, time, (one, another) -> one.compareTo(another) <= 0 ? one : another));
        return new CopyGroup(
                nodes,
                hosts,
                respondingHosts,
                missing,
                damaged,
                earliest,
                chunks + other.chunks,
                bytes + other.bytes,
                shards);
    }

    /**
     * The stripes of encoded chunks.
     *
     * @param needed the number of shards that a read needs
     * @param hosts the host of each readable shard, sorted
     */
    public record Shards(String shape, int needed, List<String> hosts) {
        public String survival() {
            return hosts.size() + " shards are readable, and " + needed + " are needed; "
                    + EncodedView.survival(hosts.size() - needed, DiskTopology.fatalFailures(hosts, needed) - 1);
        }
    }

    /** Returns one of the smallest sets of hosts whose failure makes the chunks unreadable. */
    List<String> fatalHosts() {
        if (shards == null) {
            return respondingHosts;
        }
        List<String> holders = shards.hosts();
        return holders.stream()
                .distinct()
                .sorted(Comparator.comparingInt(host -> -Collections.frequency(holders, host)))
                .limit(DiskTopology.fatalFailures(holders, shards.needed()))
                .sorted()
                .toList();
    }

    boolean isLostWith(Predicate<String> failedHosts) {
        return shards == null
                ? respondingHosts.stream().allMatch(failedHosts)
                : shards.hosts().stream().filter(failedHosts.negate()).count() < shards.needed();
    }
}
