package io.dbfs.supernode.health;

import io.dbfs.common.DiskClasses;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes which disks of a cluster accept new data, for the findings about data that cannot be placed. */
record UsableDisks(List<NodeStatus> disks) {
    private static final int NAMED_MAX = 3;

    static UsableDisks of(ClusterStatus cluster) {
        return new UsableDisks(cluster.getNodesList().stream()
                .filter(node -> !node.getDisk().getMetadataOnly())
                .toList());
    }

    String describeForShards() {
        long count = usable().count();
        return count
                + (count == 1 ? " disk on " : " disks on ")
                + hosts(usable())
                + (count == 1 ? " accepts shards" : " accept shards")
                + obstacles();
    }

    String describeClasses() {
        return DiskClasses.ALL.stream()
                        .map(diskClass -> DiskClasses.text(diskClass) + " has space on "
                                + hosts(usable().filter(node -> node.getDisk().getDiskClass() == diskClass)))
                        .collect(Collectors.joining(", "))
                + obstacles();
    }

    private Stream<NodeStatus> usable() {
        return disks.stream().filter(node -> obstacle(node).isEmpty());
    }

    private static String hosts(Stream<NodeStatus> nodes) {
        long count = nodes.map(NodeStatus::getHost).distinct().count();
        return count + (count == 1 ? " host" : " hosts");
    }

    private String obstacles() {
        List<String> all = disks.stream()
                .flatMap(node -> obstacle(node).map(state -> node.getName() + " is " + state).stream())
                .toList();
        if (all.isEmpty()) {
            return "";
        }
        return all.stream().limit(NAMED_MAX).collect(Collectors.joining(", ", "; ", ""))
                + (all.size() > NAMED_MAX ? ", and " + (all.size() - NAMED_MAX) + " more" : "");
    }

    private static Optional<String> obstacle(NodeStatus node) {
        if (node.getHealth() != Health.HEALTHY) {
            return Optional.of("unreachable");
        }
        if (node.getDrains()) {
            return Optional.of("marked for draining or removal");
        }
        return node.getUsableFreeBytes() == 0 ? Optional.of("full") : Optional.empty();
    }
}
