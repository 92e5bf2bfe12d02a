package io.dbfs.supernode.snapshot;

import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import java.time.Duration;
import java.util.List;

/**
 * Chooses the snapshots that expire early because they would fill a disk. Only those of the schedule and of backups do, the oldest
 * first. The number doubles while the shortage lasts. Used by one thread.
 */
final class EarlyExpiry {
    /** Space is short below this part of a cluster's capacity. */
    private static final int SHORT_DIVISOR = 10;

    /** Snapshots are not to blame if they hold less than this part of the capacity. */
    private static final int HELD_DIVISOR = 100;

    /** The time that clusters get to free the space and report it. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private long nextNanos;
    private int batch = 1;

    EarlyExpiry(long nowNanos) {
        nextNanos = nowNanos;
    }

    /** Whether a cluster is short of space and its snapshots hold enough to matter. */
    static boolean isShort(ClusterStatus cluster) {
        int replicas = Math.max(1, cluster.getReplicas());
        List<NodeStatus> healthy = cluster.getNodesList().stream()
                .filter(node -> node.getHealth() == Health.HEALTHY)
                .toList();
        long free = cluster.getFreeBytes();
        long total = cluster.getTotalBytes();
        if (healthy.size() < cluster.getNodesCount()) {
            // A cluster that lacks nodes may report no space for new data although its disks are empty.
            free = healthy.stream().mapToLong(NodeStatus::getUsableFreeBytes).sum() / replicas;
            total = free + healthy.stream().mapToLong(NodeStatus::getChunkBytes).sum() / replicas;
        }
        long held = cluster.getFigures().getSnapshotBytes() / replicas
                + cluster.getFigures().getSnapshotMetadataBytes();
        return !cluster.getLeader().isEmpty() && free < total / SHORT_DIVISOR && held > total / HELD_DIVISOR;
    }

    /** @param nowNanos by a monotonic clock */
    List<Snapshot> choose(List<Snapshot> oldestFirst, boolean shortage, long nowNanos) {
        if (!shortage) {
            batch = 1;
            return List.of();
        }
        if (nowNanos - nextNanos < 0) {
            return List.of();
        }
        List<Snapshot> chosen = oldestFirst.stream()
                .filter(snapshot -> snapshot.getKind() == SnapshotKind.SNAPSHOT_SCHEDULED
                        || snapshot.getKind() == SnapshotKind.SNAPSHOT_BACKUP)
                .limit(batch)
                .toList();
        batch = Math.max(1, 2 * chosen.size());
        nextNanos = nowNanos + SETTLING.toNanos();
        return chosen;
    }
}
