package io.dbfs.supernode.registry;

import io.dbfs.common.ClusterId;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.RegisteredCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Which cluster serves the files of each home cluster, itself or its mirror after a fail-over, and which homes have a mirror. Immutable. */
public final class ServedHomes {
    /** Every cluster serves its own files. */
    static final ServedHomes OWN = new ServedHomes(Map.of(), Set.of());

    /** Maps each paired cluster to the home whose files it serves, if any. */
    private final Map<ClusterId, Optional<ClusterId>> homes;

    private final Set<ClusterId> mirrored;

    private ServedHomes(Map<ClusterId, Optional<ClusterId>> homes, Set<ClusterId> mirrored) {
        this.homes = Map.copyOf(homes);
        this.mirrored = Set.copyOf(mirrored);
    }

    public static ServedHomes of(List<RegisteredCluster> clusters, List<ClusterPair> pairs) {
        Map<ClusterId, Optional<ClusterId>> homes = new HashMap<>();
        Set<ClusterId> mirrored = new HashSet<>();
        for (ClusterPair pair : pairs) {
            Optional<ClusterId> home = idOf(pair.getHome(), clusters);
            Optional<ClusterId> mirror = idOf(pair.getMirror(), clusters);
            home.ifPresent(id -> homes.put(id, pair.getMirrorServes() ? Optional.empty() : home));
            mirror.ifPresent(id -> homes.put(id, pair.getMirrorServes() ? home : Optional.empty()));
            if (mirror.isPresent() && !pair.getDetached()) {
                home.ifPresent(mirrored::add);
            }
        }
        return new ServedHomes(homes, mirrored);
    }

    private static Optional<ClusterId> idOf(String name, List<RegisteredCluster> clusters) {
        return clusters.stream()
                .filter(cluster -> cluster.getName().equals(name))
                .map(cluster -> new ClusterId(cluster.getId()))
                .findFirst();
    }

    /** The home cluster whose files this one serves; empty if it serves none. */
    public Optional<ClusterId> servedBy(ClusterId cluster) {
        return homes.getOrDefault(cluster, Optional.of(cluster));
    }

    /** The home clusters whose files are copied to a second one. A mirror counts from the first report of one of its nodes on. */
    public Set<ClusterId> mirrored() {
        return mirrored;
    }

    /** The cluster that serves the files of this home. */
    public ClusterId serverOf(ClusterId home) {
        return homes.entrySet().stream()
                .filter(served -> served.getValue().equals(Optional.of(home)))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(home);
    }
}
