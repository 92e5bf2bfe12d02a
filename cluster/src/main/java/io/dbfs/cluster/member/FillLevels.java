package io.dbfs.cluster.member;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How full the nodes are, each as the share of its usable space that chunks take. Nodes on one filesystem share its space, and are
 * equally full.
 */
public final class FillLevels {
    private final Map<Integer, Double> shares = new HashMap<>();
    private final double average;
    private final long surplusBytes;

    /**
     * The space of a node.
     *
     * @param filesystem the one its chunks are on; empty: not shared
     * @param usedBytes taken by its chunks
     * @param freeBytes of the filesystem
     */
    public record Space(int node, String filesystem, long usedBytes, long freeBytes) {
        private String volume() {
            return filesystem.isEmpty() ? "node " + node : "filesystem " + filesystem;
        }
    }

    FillLevels(Collection<Space> nodes) {
        Map<String, List<Space>> volumes = nodes.stream().collect(Collectors.groupingBy(Space::volume));
        volumes.values().forEach(sharing -> {
            double share = share(used(sharing), free(sharing));
            sharing.forEach(node -> shares.put(node.node(), share));
        });
        average = share(
                used(nodes),
                volumes.values().stream().mapToLong(FillLevels::free).sum());
        surplusBytes = volumes.values().stream()
                .mapToLong(sharing -> surplus(sharing, average))
                .sum();
    }

    private static long surplus(Collection<Space> sharing, double average) {
        long used = used(sharing);
        return Math.max(0, used - (long) (average * (used + free(sharing))));
    }

    private static long used(Collection<Space> nodes) {
        return nodes.stream().mapToLong(Space::usedBytes).sum();
    }

    /** Returns the free space of nodes that share a filesystem. */
    private static long free(Collection<Space> sharing) {
        return sharing.stream().mapToLong(Space::freeBytes).min().orElse(0);
    }

    private static double share(long used, long free) {
        return used == 0 ? 0 : (double) used / (used + free);
    }

    /** The difference between the fullest and the emptiest node, 0 to 1. */
    public double spread() {
        return shares.values().stream().max(Comparator.naturalOrder()).orElse(0.0)
                - shares.values().stream().min(Comparator.naturalOrder()).orElse(0.0);
    }

    /** Bytes that nodes have beyond the average share of their space. */
    public long surplusBytes() {
        return surplusBytes;
    }

    /**
     * The nodes that are fuller than the average and fuller than {@code node}, by more than {@code difference}, the fullest first.
     * None if the node itself is fuller than the average.
     */
    public List<Integer> fullerThan(int node, double difference) {
        double own = shares.getOrDefault(node, 1.0);
        if (own >= average) {
            return List.of();
        }
        return shares.entrySet().stream()
                .filter(other -> other.getValue() > average && other.getValue() - own > difference)
                .sorted(Map.Entry.<Integer, Double>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
