package io.dbfs.cluster.member;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * How full the nodes are, each as the share of its usable space that chunks take. Nodes on one filesystem share its space, and are
 * equally full. Only disks of the same class are compared, because policies fill the classes differently.
 */
public final class FillLevels {
    private final List<Pool> pools;

    /** The disks of one class. */
    private record Pool(Map<Integer, Double> shares, double average, long surplusBytes) {}

    /**
     * The space of a node.
     *
     * @param filesystem the one its chunks are on; empty: not shared
     * @param usedBytes taken by its chunks
     * @param freeBytes of the filesystem
     */
    public record Space(int node, String filesystem, long usedBytes, long freeBytes, boolean onHardDisk) {
        Space(int node, String filesystem, long usedBytes, long freeBytes) {
            this(node, filesystem, usedBytes, freeBytes, false);
        }

        private String volume() {
            return filesystem.isEmpty() ? "node " + node : "filesystem " + filesystem;
        }
    }

    FillLevels(Collection<Space> nodes) {
        pools = nodes.stream().collect(Collectors.groupingBy(Space::onHardDisk)).values().stream()
                .map(FillLevels::pool)
                .toList();
    }

    private static Pool pool(List<Space> nodes) {
        Map<Integer, Double> shares = new HashMap<>();
        Map<String, List<Space>> volumes = nodes.stream().collect(Collectors.groupingBy(Space::volume));
        volumes.values().forEach(sharing -> {
            double share = share(used(sharing), free(sharing));
            sharing.forEach(node -> shares.put(node.node(), share));
        });
        double average = share(
                used(nodes),
                volumes.values().stream().mapToLong(FillLevels::free).sum());
        long surplusBytes = volumes.values().stream()
                .mapToLong(sharing -> surplus(sharing, average))
                .sum();
        return new Pool(shares, average, surplusBytes);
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
        return pools.stream()
                .map(pool -> pool.shares().values())
                .mapToDouble(shares -> Collections.max(shares) - Collections.min(shares))
                .max()
                .orElse(0);
    }

    /** Bytes that nodes have beyond the average share of their space. */
    public long surplusBytes() {
        return pools.stream().mapToLong(Pool::surplusBytes).sum();
    }

    /**
     * The nodes that are fuller than the average and fuller than {@code node}, by more than {@code difference}, the fullest first.
     * None if the node itself is fuller than the average.
     */
    public List<Integer> fullerThan(int node, double difference) {
        return pools.stream()
                .flatMap(pool -> fullerThan(pool.shares(), pool.average(), node, difference).stream())
                .toList();
    }

    private static List<Integer> fullerThan(Map<Integer, Double> shares, double average, int node, double difference) {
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
