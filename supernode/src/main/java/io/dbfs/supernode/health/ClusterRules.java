package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.EncodedChunks;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.ReplicaState;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Health rules for clusters and their chunks. */
final class ClusterRules {
    private ClusterRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        for (ClusterStatus cluster : system.status().getClustersList()) {
            String subject = "cluster " + cluster.getName();
            chunks(cluster, subject, found);
            space(cluster, subject, found);
            if (cluster.getLeader().isEmpty()) {
                found.accept(new Finding(
                        HealthCode.CLUSTER_WITHOUT_LEADER,
                        subject,
                        healthy(cluster).size() + " of " + cluster.getNodesCount() + " nodes are running"));
            }
            if (!system.isLocal()) {
                hosts(cluster, subject, found);
            }
        }
    }

    private static List<NodeStatus> healthy(ClusterStatus cluster) {
        return cluster.getNodesList().stream()
                .filter(node -> node.getHealth() == Health.HEALTHY)
                .toList();
    }

    private static void chunks(ClusterStatus cluster, String subject, Consumer<Finding> found) {
        ClusterFigures figures = cluster.getFigures();
        if (figures.getChunksLost() > 0) {
            found.accept(
                    new Finding(HealthCode.CHUNKS_LOST, subject, Quantities.count(figures.getChunksLost(), "chunk")));
        }
        // Lost chunks count as under-replicated too, but no repair can help them.
        if (figures.getChunksBelowCopies() > figures.getChunksLost()) {
            found.accept(new Finding(
                    HealthCode.CHUNKS_UNDER_REPLICATED,
                    subject,
                    figures.getChunksBelowCopies() + " of " + Quantities.count(figures.getChunks(), "chunk")
                            + endangered(figures)));
        }
        if (figures.getChunksOverflowed() > 0) {
            found.accept(new Finding(
                    HealthCode.DISK_CLASS_FULL,
                    subject,
                    Quantities.count(figures.getChunksOverflowed(), "chunk") + "; "
                            + UsableDisks.of(cluster).describeClasses()));
        }
        if (figures.getChunksErasureBlocked() > 0) {
            found.accept(new Finding(
                    HealthCode.ERASURE_BLOCKED,
                    subject,
                    Quantities.count(figures.getChunksErasureBlocked(), "chunk") + "; "
                            + UsableDisks.of(cluster).describeForShards()));
        }
        if (figures.getChunksMisplaced() > 0) {
            found.accept(new Finding(
                    HealthCode.CHUNKS_TOO_CLOSE, subject, Quantities.count(figures.getChunksMisplaced(), "chunk")));
        }
    }

    private static String endangered(ClusterFigures figures) {
        long chunks = figures.getEncodedList().stream()
                .filter(group -> group.getState().getFatalDisks() == 1)
                .mapToLong(EncodedChunks::getChunks)
                .sum();
        return chunks == 0
                ? ""
                : "; erasure coding tolerates no further failure for " + Quantities.count(chunks, "chunk");
    }

    private static void space(ClusterStatus cluster, String subject, Consumer<Finding> found) {
        List<NodeStatus> nodes = healthy(cluster).stream()
                .filter(node -> !node.getDrains() && !node.getDisk().getMetadataOnly())
                .toList();
        long taking =
                nodes.stream().filter(node -> node.getUsableFreeBytes() > 0).count();
        int most = Math.max(cluster.getReplicas(), cluster.getFigures().getMostReplicas());
        // With fewer nodes than replicas, the free space counts as zero even if the disks are empty.
        boolean lacksOnlyNodes = taking == nodes.size() && taking < cluster.getReplicas();
        if (!cluster.getLeader().isEmpty() && cluster.getFreeBytes() == 0 && !lacksOnlyNodes) {
            found.accept(new Finding(HealthCode.CLUSTER_FULL, subject, "0 bytes free"));
        } else if (taking < most) {
            found.accept(new Finding(
                    HealthCode.CLUSTER_SHORT_OF_NODES,
                    subject,
                    taking
                            + (taking == 1 ? " node for " : " nodes for ")
                            + most
                            + (most == 1 ? " replica" : " replicas")));
        }
        if (nodes.size() > cluster.getReplicas()) {
            spare(nodes, subject, found);
        }
    }

    private static void spare(List<NodeStatus> nodes, String subject, Consumer<Finding> found) {
        NodeStatus fullest = nodes.stream()
                .max(Comparator.comparingLong(NodeStatus::getChunkBytes))
                .orElseThrow();
        long elsewhere = nodes.stream()
                .filter(node -> !node.equals(fullest))
                .mapToLong(NodeStatus::getUsableFreeBytes)
                .sum();
        if (fullest.getChunkBytes() > elsewhere) {
            found.accept(new Finding(
                    HealthCode.CLUSTER_WITHOUT_SPARE_SPACE,
                    subject,
                    Quantities.describeBytes(fullest.getChunkBytes()) + " on " + fullest.getName() + ", "
                            + Quantities.describeBytes(elsewhere) + " free elsewhere"));
        }
    }

    private static void hosts(ClusterStatus cluster, String subject, Consumer<Finding> found) {
        List<NodeStatus> nodes = cluster.getNodesList();
        if (cluster.getReplicas() > 1
                && nodes.stream().map(NodeStatus::getHost).distinct().count() == 1) {
            found.accept(new Finding(HealthCode.CLUSTER_ON_ONE_HOST, subject, nodes.size() + " nodes"));
            return;
        }
        List<NodeStatus> voters = nodes.stream().filter(NodeStatus::getVotes).toList();
        long running = voters.stream()
                .filter(node -> node.getHealth() == Health.HEALTHY
                        && node.getReplica().getState() == ReplicaState.REPLICA_RUNNING)
                .count();
        if (!cluster.getLeader().isEmpty() && voters.size() > 1 && running <= voters.size() / 2 + 1) {
            found.accept(new Finding(
                    HealthCode.CLUSTER_QUORUM_AT_RISK,
                    subject,
                    running + " of " + voters.size() + " voting nodes are running"));
        }
    }
}
