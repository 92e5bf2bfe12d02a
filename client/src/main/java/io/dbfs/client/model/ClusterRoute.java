package io.dbfs.client.model;

import java.util.List;

/**
 * The addresses of a cluster, each as "host:port".
 *
 * @param leader the leader last reported to the supernode; empty if none
 * @param nodes all nodes of the cluster
 */
public record ClusterRoute(String leader, List<String> nodes) {
    /** For a cluster that is not registered at the supernode. */
    public static final ClusterRoute UNKNOWN = new ClusterRoute("", List.of());

    public ClusterRoute {
        nodes = List.copyOf(nodes);
    }
}
