package io.dbfs.supernode.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ClassSpace;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.Route;
import io.dbfs.support.host.FilesystemShares;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Clusters and their nodes, as last reported. Thread-safe. */
public final class ClusterRegistry {
    /**
     * How long the candidates for new files are cached. This is much shorter than the time after which a node becomes
     * suspect.
     */
    private static final long CANDIDATES_VALID_NANOS = 100_000_000;

    /** After this time all live nodes have reported to a new leader. */
    private static final long PARTIAL_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier nanoTime;
    private final HomePlacement placement;
    private final Supplier<ServedHomes> served;

    @GuardedBy("this")
    private final Map<ClusterId, ClusterNodes> clusters = new TreeMap<>(Comparator.comparingInt(ClusterId::value));

    /** Cached candidates for new files, because computing them is expensive; empty: to be computed. */
    @GuardedBy("this")
    private List<HomeCandidate> candidates = List.of();

    /** As above, for files that are to have a mirror. */
    @GuardedBy("this")
    private List<HomeCandidate> mirroredCandidates = List.of();

    @GuardedBy("this")
    private long candidatesNanos;

    @GuardedBy("this")
    private long clearedNanos;

    /**
     * @param nanoTime monotonic clock, in nanoseconds from any origin
     * @param random guarded by this object's lock
     */
    public ClusterRegistry(LongSupplier nanoTime, RandomGenerator random) {
        this(nanoTime, random, () -> ServedHomes.OWN);
    }

    /** As above, with mirrors; {@code served} is asked while this object is locked. */
    public ClusterRegistry(LongSupplier nanoTime, RandomGenerator random, Supplier<ServedHomes> served) {
        this.served = served;
        this.nanoTime = nanoTime;
        this.placement = new HomePlacement(random);
        this.clearedNanos = nanoTime.getAsLong();
    }

    /** Records a node's report. */
    public synchronized void onReport(ClusterId cluster, NodeReport report) {
        ClusterNodes nodes = clusters.computeIfAbsent(cluster, unknown -> new ClusterNodes());
        long now = nanoTime.getAsLong();
        nodes.onReport(report, now);
        report.getSiblingsList().forEach(sibling -> nodes.onReport(sibling, now));
        candidates = List.of();
    }

    /** Discards everything, because another process leads and receives the reports. */
    public synchronized void clear() {
        clusters.clear();
        clearedNanos = nanoTime.getAsLong();
        candidates = List.of();
    }

    /** Removes unreachable nodes that have left their cluster, and clusters that have not reported for an hour. */
    public synchronized void removeUnreachable() {
        long now = nanoTime.getAsLong();
        clusters.values().forEach(nodes -> nodes.removeUnreachable(now));
        clusters.values().removeIf(ClusterNodes::isEmpty);
    }

    /** The route to a cluster; without leader and nodes if nothing was reported. */
    public synchronized Route route(ClusterId cluster, String name) {
        return state(cluster, name).route();
    }

    /** The status of a cluster. */
    public synchronized ClusterStatus status(ClusterId cluster, String name) {
        return state(cluster, name).status(shares());
    }

    /** The feature level that all reachable nodes of a cluster know; at most its current level while such a node may not have reported. */
    synchronized int knownLevel(ClusterId cluster) {
        ClusterState state = state(cluster, "");
        boolean mayLackReports = state.expectsReports() || isPartial(List.of(cluster));
        return mayLackReports ? Math.min(state.reachedLevel(), state.knownLevel()) : state.knownLevel();
    }

    /** "host:port" of all nodes that serve files, the least busy first. */
    public synchronized List<String> gateways() {
        return states().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(NodeState::isGateway)
                .sorted(Comparator.comparingDouble(NodeState::gatewayLoad))
                .map(node -> node.report().getAddress())
                .toList();
    }

    /** The last report of a cluster's leader; empty while there is none. */
    public synchronized Optional<NodeReport> leaderReport(ClusterId cluster) {
        return state(cluster, "").leader().map(NodeState::report);
    }

    /** "host:port" of a cluster's leader; empty while there is none. */
    public String leader(ClusterId cluster) {
        return route(cluster, "").getLeader();
    }

    /** Capacity of all clusters but mirrors that do not serve; free space shared by several nodes of one filesystem counts once. */
    public synchronized ClusterCapacity capacity() {
        ServedHomes homes = served.get();
        FilesystemShares shares = shares();
        return states().stream()
                .filter(cluster -> homes.servedBy(cluster.id()).isPresent())
                .map(cluster -> cluster.capacity(shares))
                .reduce(ClusterCapacity.NONE, ClusterCapacity::plus);
    }

    /** Returns the free bytes of {@link #capacity} for data with one replica, with two, and so on. */
    public synchronized List<Long> freeBytesByReplicas() {
        ServedHomes homes = served.get();
        FilesystemShares shares = shares();
        List<ClusterState> serving = states().stream()
                .filter(cluster -> homes.servedBy(cluster.id()).isPresent())
                .toList();
        return IntStream.rangeClosed(1, ReplicaLimits.MAX)
                .mapToObj(replicas -> serving.stream()
                        .mapToLong(cluster -> cluster.freeBytes(shares, replicas))
                        .sum())
                .toList();
    }

    /** Returns {@link #capacity} by disk class, or nothing if all disks have the same class. */
    public synchronized List<ClassSpace> classes() {
        ServedHomes homes = served.get();
        FilesystemShares shares = shares();
        Map<DiskClass, ClassSpace> sums = new TreeMap<>();
        states().stream()
                .filter(cluster -> homes.servedBy(cluster.id()).isPresent())
                .flatMap(cluster -> cluster.classes(shares).stream())
                .forEach(space -> sums.merge(space.getDiskClass(), space, ClusterRegistry::sum));
        return sums.size() > 1 ? List.copyOf(sums.values()) : List.of();
    }

    private static ClassSpace sum(ClassSpace one, ClassSpace other) {
        ClassSpace.Builder sum = one.toBuilder()
                .setUsedBytes(one.getUsedBytes() + other.getUsedBytes())
                .setFreeBytes(one.getFreeBytes() + other.getFreeBytes());
        for (int at = 0; at < ReplicaLimits.MAX; at++) {
            sum.setFreeBytesByReplicas(at, one.getFreeBytesByReplicas(at) + other.getFreeBytesByReplicas(at));
        }
        return sum.build();
    }

    @GuardedBy("this")
    private FilesystemShares shares() {
        FilesystemShares shares = new FilesystemShares();
        states().forEach(cluster -> cluster.addTo(shares));
        return shares;
    }

    /** Whether this process has led for so short a time that nodes of these clusters may not have reported yet. */
    public synchronized boolean isPartial(Collection<ClusterId> registered) {
        if (nanoTime.getAsLong() - clearedNanos >= PARTIAL_NANOS_MAX) {
            return false;
        }
        for (ClusterId cluster : registered) {
            if (!state(cluster, "").isFullyReported()) {
                return true;
            }
        }
        return false;
    }

    /** Chooses a new file's home cluster. Empty if no cluster has a leader. */
    public synchronized Optional<ClusterId> chooseHomeCluster() {
        findCandidates();
        return placement.choose(candidates);
    }

    /**
     * Chooses a new file's home among the mirrored clusters. If none has a leader, the file waits for one, as existing
     * files do. Returns empty if no cluster has a mirror.
     */
    public synchronized Optional<ClusterId> chooseMirroredHome() {
        findCandidates();
        return placement.choose(mirroredCandidates);
    }

    @GuardedBy("this")
    private void findCandidates() {
        long now = nanoTime.getAsLong();
        if (!candidates.isEmpty() && now - candidatesNanos < CANDIDATES_VALID_NANOS) {
            return;
        }
        ServedHomes homes = served.get();
        candidates = candidates(homes, home -> true);
        List<HomeCandidate> mirrored = candidates(homes, homes.mirrored()::contains);
        mirroredCandidates = mirrored.isEmpty()
                ? homes.mirrored().stream().map(HomeCandidate::full).toList()
                : mirrored;
        candidatesNanos = now;
    }

    @GuardedBy("this")
    private List<HomeCandidate> candidates(ServedHomes homes, Predicate<ClusterId> isWanted) {
        List<ClusterState> states = states();
        // A new cluster has neither a change log nor snapshots until it has raised its feature level.
        boolean hasLevels = states.stream().anyMatch(cluster -> cluster.reachedLevel() > FeatureLevel.FIRST);
        List<ClusterState> usable = states.stream()
                .filter(cluster -> cluster.usable()
                        && homes.servedBy(cluster.id()).filter(isWanted).isPresent())
                .filter(cluster -> !hasLevels || !cluster.awaitsLevel())
                .toList();
        List<ClusterState> complete =
                usable.stream().filter(ClusterState::complete).toList();
        return (complete.isEmpty() ? usable : complete)
                .stream()
                        .flatMap(cluster -> homes.servedBy(cluster.id()).map(cluster::candidate).stream())
                        .toList();
    }

    @GuardedBy("this")
    private List<ClusterState> states() {
        List<ClusterState> states = new ArrayList<>();
        for (ClusterId cluster : clusters.keySet()) {
            states.add(state(cluster, ""));
        }
        return states;
    }

    @GuardedBy("this")
    private ClusterState state(ClusterId cluster, String name) {
        ClusterNodes nodes = clusters.get(cluster);
        return new ClusterState(cluster, name, nodes == null ? List.of() : nodes.states(nanoTime.getAsLong()));
    }
}
