package io.dbfs.admin.check;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Chunks of a file that have their copies on the same nodes.
 *
 * @param nodes the names of the currently readable nodes, sorted
 * @param hosts of these nodes, each once, sorted
 * @param missing names of nodes that should have a copy and are dead, sorted
 * @param damaged names of nodes whose copy is damaged and will be replaced, sorted
 * @param verified for each of {@code nodes} a time, in UTC, since which it has verified or written all of these copies;
 *     {@link #NOT_YET} if it has not reached one of them, or does not answer
 */
public record CopyGroup(
        List<String> nodes,
        List<String> hosts,
        List<String> missing,
        List<String> damaged,
        Map<String, String> verified,
        long chunks,
        long bytes) {
    /** Sorts before all times. */
    public static final String NOT_YET = "";

    /** Merges this group with another whose replicas are on the same nodes. */
    CopyGroup and(CopyGroup other) {
        Map<String, String> earliest = new TreeMap<>(verified);
        other.verified.forEach((node, time) ->
                earliest.merge(node, time, (one, another) -> one.compareTo(another) <= 0 ? one : another));
        return new CopyGroup(nodes, hosts, missing, damaged, earliest, chunks + other.chunks, bytes + other.bytes);
    }
}
