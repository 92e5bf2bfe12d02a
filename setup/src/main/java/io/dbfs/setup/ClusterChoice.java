package io.dbfs.setup;

import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.CommandFailure;
import io.dbfs.proto.ClusterStatus;
import java.util.List;

/**
 * The cluster of a host's storage node. Creating one must be explicit, because a mistyped name would otherwise create a
 * cluster that receives files.
 */
public record ClusterChoice(Kind kind, String name) {
    /** The cluster that {@code dbfs init} creates. */
    public static final ClusterChoice DEFAULT = new ClusterChoice(Kind.DEFAULT, "main");

    /** How the user has selected the cluster. */
    public enum Kind {
        DEFAULT,
        EXISTING,
        NEW
    }

    boolean isGiven() {
        return kind != Kind.DEFAULT;
    }

    String option() {
        return kind == Kind.NEW ? "--new-cluster" : "--cluster";
    }

    /** Fails if the choice does not fit the clusters of the system. A mirror is one of them once its first node has started. */
    void requirePossible(List<ClusterStatus> clusters) {
        List<String> names =
                clusters.stream().map(ClusterStatus::getName).sorted().toList();
        if (kind == Kind.NEW && names.contains(name)) {
            throw CommandFailure.usage("--new-cluster: " + name + " already exists; to join it, use --cluster " + name);
        }
        if (kind == Kind.EXISTING && !names.contains(name)) {
            throw CommandFailure.usage("--cluster: " + name + " does not exist (clusters: "
                    + (names.isEmpty() ? "none" : String.join(", ", names))
                    + "); start its first node, or create it with --new-cluster " + name);
        }
    }

    /** Returns the number of replicas. A new cluster gets the highest in use, because any file can be placed on it. */
    int replicas(List<ClusterStatus> clusters) {
        return clusters.stream()
                .filter(cluster -> kind == Kind.NEW || cluster.getName().equals(name))
                .mapToInt(ClusterStatus::getReplicas)
                .filter(replicas -> replicas > 0)
                .max()
                .orElse(LeaderSettings.DEFAULTS.replicas());
    }
}
