package io.dbfs.admin.status;

import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.SupernodeStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * The releases that a system runs. The JSON format: fields may be added, but not changed or removed.
 *
 * @param featureLevel in use
 * @param knownLevel the highest that every process knows; 0 if one has not answered
 */
public record Releases(int featureLevel, int knownLevel, List<Release> processes) {
    /** The release of one process. The version is empty if the process has not responded. */
    public record Release(String process, String address, String version, int knownLevel) {}

    public static Releases of(GetStatusReply status) {
        Stream<Release> supernodes = status.getSupernodesList().stream()
                .map(one -> new Release("supernode", one.getAddress(), one.getVersion(), one.getKnownLevel()));
        Stream<Release> nodes = status.getClustersList().stream()
                .flatMap(cluster -> cluster.getNodesList().stream())
                .map(one ->
                        new Release("node " + one.getName(), one.getAddress(), one.getVersion(), one.getKnownLevel()));
        return new Releases(
                status.getFeatureLevel(),
                knownToAll(status),
                Stream.concat(supernodes, nodes).toList());
    }

    /** The highest level that every process knows; 0 if one has not answered. */
    private static int knownToAll(GetStatusReply status) {
        int supernodes = status.getSupernodesList().stream()
                .mapToInt(SupernodeStatus::getKnownLevel)
                .min()
                .orElse(0);
        int nodes = status.getClustersList().stream()
                .flatMap(cluster -> cluster.getNodesList().stream())
                .mapToInt(NodeStatus::getKnownLevel)
                .min()
                .orElse(supernodes);
        return Math.min(supernodes, nodes);
    }
}
