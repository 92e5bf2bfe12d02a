package io.dbfs.supernode.registry;

import io.dbfs.common.ClusterId;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ClassSpace;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.EncodedChunks;
import io.dbfs.proto.Health;
import io.dbfs.proto.Route;
import io.dbfs.support.host.FilesystemShares;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A cluster's state by its nodes' last reports. Nodes are sorted by id. */
record ClusterState(ClusterId id, String name, List<NodeState> nodes) {
    ClusterState {
        nodes = List.copyOf(nodes);
    }

    /** The healthy node that claims to lead in the latest term. */
    Optional<NodeState> leader() {
        return nodes.stream()
                .filter(node -> node.report().getLeads() && node.healthy())
                .max(Comparator.comparingLong(node -> node.report().getTerm()));
    }

    private String leaderAddress() {
        return leader().map(node -> node.report().getAddress()).orElse("");
    }

    private long term() {
        return leader().map(node -> node.report().getTerm()).orElse(0L);
    }

    /** Only a node that reports figures knows the present number. The others report the one in their configuration. */
    private int replicas() {
        return informed()
                .map(node -> node.report().getReplicas())
                .orElseGet(() -> nodes.stream()
                        .mapToInt(node -> node.report().getReplicas())
                        .max()
                        .orElse(0));
    }

    Route route() {
        return Route.newBuilder()
                .setClusterId(id.value())
                .setClusterName(name)
                .setLeader(leaderAddress())
                .setTerm(term())
                .addAllNodes(nodes.stream()
                        .filter(node -> !node.report().getDisk().getChunksOnly()
                                && !node.listed().getDisk().getChunksOnly())
                        .map(NodeState::address)
                        .toList())
                .setReplicas(replicas())
                .build();
    }

    ClusterStatus status(FilesystemShares shares) {
        ClusterCapacity capacity = capacity(shares);
        ClusterStatus.Builder status = ClusterStatus.newBuilder()
                .setClusterId(id.value())
                .setName(name)
                .setLeader(leaderAddress())
                .setTerm(term())
                .setReplicas(replicas())
                .setFreeBytes(capacity.freeBytes())
                .setTotalBytes(capacity.totalBytes())
                .addAllClasses(classes(shares))
                .addAllNodes(nodes.stream().map(NodeState::status).toList());
        status.setFeatureLevel(featureLevel());
        informed().ifPresent(node -> status.setFigures(node.report().getFigures()));
        leader().filter(node -> node.report().hasLag())
                .ifPresent(node -> status.getPairBuilder().setLag(node.report().getLag()));
        return status.build();
    }

    /** The node whose figures count: the leader, or without one the node that reported them last. */
    private Optional<NodeState> informed() {
        return leader().filter(node -> node.report().hasFigures())
                .or(() -> nodes.stream()
                        .filter(node -> node.report().hasFigures())
                        .min(Comparator.comparingLong(NodeState::unreachableNanos)));
    }

    /** Stored and placeable bytes of all nodes that are not dead. */
    ClusterCapacity capacity(FilesystemShares shares) {
        List<NodeState> counted = nodes.stream().filter(NodeState::counts).toList();
        int copies = Math.max(1, replicas());
        long onDisks = counted.stream()
                .mapToLong(node -> node.report().getChunkBytes())
                .sum();
        List<EncodedChunks> encoded = informed()
                .map(node -> node.report().getFigures().getEncodedList())
                .orElse(List.of());
        long stored = Math.max(
                                0,
                                onDisks
                                        - encoded.stream()
                                                .mapToLong(EncodedChunks::getStoredBytes)
                                                .sum())
                        / copies
                + encoded.stream().mapToLong(EncodedChunks::getBytes).sum();
        long free = freeBytes(shares, copies);
        return new ClusterCapacity(stored + free, free);
    }

    /** Returns the bytes that can still be stored with this number of replicas. */
    long freeBytes(FilesystemShares shares, int copies) {
        return PlaceableBytes.of(
                nodes.stream()
                        .filter(NodeState::offersSpace)
                        .map(node -> shares.freeBytes(key(node), filesystem(node)))
                        .toList(),
                copies);
    }

    /** Returns the space of each class of which the cluster has disks. */
    List<ClassSpace> classes(FilesystemShares shares) {
        int copies = Math.max(1, replicas());
        List<ClassSpace> classes = new ArrayList<>();
        for (DiskClass diskClass : DiskClasses.ALL) {
            ClusterState part = new ClusterState(
                    id,
                    name,
                    nodes.stream()
                            .filter(node ->
                                    node.counts() && node.report().getDisk().getDiskClass() == diskClass)
                            .toList());
            if (!part.nodes.isEmpty()) {
                classes.add(ClassSpace.newBuilder()
                        .setDiskClass(diskClass)
                        .setUsedBytes(part.nodes.stream()
                                        .mapToLong(node -> node.report().getChunkBytes())
                                        .sum()
                                / copies)
                        .setFreeBytes(part.freeBytes(shares, copies))
                        .addAllFreeBytesByReplicas(IntStream.rangeClosed(1, ReplicaLimits.MAX)
                                .mapToObj(count -> part.freeBytes(shares, count))
                                .toList())
                        .build());
            }
        }
        return classes;
    }

    /** Adds the free bytes of its nodes. */
    void addTo(FilesystemShares shares) {
        nodes.stream()
                .filter(NodeState::offersSpace)
                .forEach(node ->
                        shares.add(key(node), filesystem(node), node.report().getUsableFreeBytes(), 0));
    }

    private String key(NodeState node) {
        return id.value() + "/" + node.report().getNodeId();
    }

    private static String filesystem(NodeState node) {
        return node.report().getFilesystem();
    }

    /** Returns the highest feature level that all reporting nodes support, or the first level if none has reported. */
    int knownLevel() {
        return nodes.stream()
                .filter(NodeState::reported)
                .mapToInt(node -> node.report().getKnownLevel())
                .min()
                .orElse(FeatureLevel.FIRST);
    }

    /** The cluster's feature level; the first one while it has no leader. */
    private int featureLevel() {
        return leader().map(node -> node.report().getFeatureLevel()).orElse(FeatureLevel.FIRST);
    }

    /** The highest feature level that a node has reported for the cluster, which is also known during an election. */
    int reachedLevel() {
        return nodes.stream()
                .mapToInt(node -> node.report().getFeatureLevel())
                .max()
                .orElse(FeatureLevel.FIRST);
    }

    /** Whether the cluster still has the first feature level, although its nodes know a later one. */
    boolean awaitsLevel() {
        return reachedLevel() == FeatureLevel.FIRST && knownLevel() > FeatureLevel.FIRST;
    }

    /** Whether the list of nodes is unknown, or has one that was listed too recently to count as unreachable. */
    boolean expectsReports() {
        return leader().isEmpty() || nodes.stream().anyMatch(node -> node.health() == Health.HEALTH_UNSPECIFIED);
    }

    /** Whether the leader and all nodes in its list have reported. */
    boolean isFullyReported() {
        return leader().filter(
                        node -> nodes.stream().filter(NodeState::reported).count()
                                >= node.report().getFigures().getNodes())
                .isPresent();
    }

    /** Whether new files can be created here, regardless of free space. */
    boolean usable() {
        return leader().isPresent();
    }

    /** Whether every new chunk gets all of its replicas. */
    boolean complete() {
        return nodes.stream()
                        .filter(node -> node.takesChunks() && node.report().getUsableFreeBytes() > 0)
                        .count()
                >= replicas();
    }

    /** @param home the home cluster whose files this cluster serves */
    HomeCandidate candidate(ClusterId home) {
        double load = nodes.stream()
                .filter(NodeState::healthy)
                .mapToDouble(NodeState::load)
                .average()
                .orElse(1);
        return new HomeCandidate(home, healthyFreeBytes() / Math.max(1, replicas()), load);
    }

    private long healthyFreeBytes() {
        return nodes.stream()
                .filter(NodeState::takesChunks)
                .mapToLong(node -> node.report().getUsableFreeBytes())
                .sum();
    }
}
