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
 * first. The number doubles while the shortage lasts. The newest is what undoes a recent mistake, so it stays until the shortage is
 * critical. Used by one thread.
 */
final class EarlyExpiry {
    /** Space is short below this part of a cluster's capacity. */
    private static final int SHORT_DIVISOR = 10;

    /** The shortage is critical below this part of a cluster's capacity. */
    private static final int CRITICAL_DIVISOR = 50;

    /** Snapshots are not to blame if they hold less than this part of the capacity. */
    private static final int HELD_DIVISOR = 100;

    /** The time that clusters get to free the space and report it. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    /** In ascending order. */
    enum Shortage {
        NONE,
        SHORT,
        CRITICAL
    }

    private long nextNanos;
    private int batch = 1;

    EarlyExpiry(long nowNanos) {
        nextNanos = nowNanos;
    }

    /** Returns how short of space a cluster is, if its snapshots hold enough to matter. */
    static Shortage shortage(ClusterStatus cluster) {
        int replicas = Math.max(1, cluster.getReplicas());
        List<NodeStatus> healthy = cluster.getNodesList().stream()
                .filter(node -> node.getHealth() == Health.HEALTHY
                        && !node.getDrains()
                        && !node.getDisk().getMetadataOnly())
                .toList();
        long free = cluster.getFreeBytes();
        long total = cluster.getTotalBytes();
        if (healthy.size()
                < cluster.getNodesList().stream()
                        .filter(node -> !node.getDisk().getMetadataOnly())
                        .count()) {
            // A cluster that lacks nodes may report no space for new data although its disks are empty.
            free = healthy.stream().mapToLong(NodeStatus::getUsableFreeBytes).sum() / replicas;
            total = free + healthy.stream().mapToLong(NodeStatus::getChunkBytes).sum() / replicas;
        }
        long held = cluster.getFigures().getSnapshotBytes() / replicas
                + cluster.getFigures().getSnapshotMetadataBytes();
        if (cluster.getLeader().isEmpty() || free >= total / SHORT_DIVISOR || held <= total / HELD_DIVISOR) {
            return Shortage.NONE;
        }
        return free < total / CRITICAL_DIVISOR ? Shortage.CRITICAL : Shortage.SHORT;
    }

    /** @param nowNanos by a monotonic clock */
    List<Snapshot> choose(List<Snapshot> oldestFirst, Shortage shortage, long nowNanos) {
        if (shortage == Shortage.NONE) {
            batch = 1;
            return List.of();
        }
        if (nowNanos - nextNanos < 0) {
            return List.of();
        }
        List<Snapshot> automatic =
                oldestFirst.stream().filter(EarlyExpiry::mayExpire).toList();
        // The newest is chosen only after the space of all others has been freed.
        int expendable = shortage == Shortage.CRITICAL && automatic.size() == 1 ? 1 : Math.max(0, automatic.size() - 1);
        List<Snapshot> chosen = automatic.subList(0, Math.min(batch, expendable));
        batch = Math.max(1, 2 * chosen.size());
        nextNanos = nowNanos + SETTLING.toNanos();
        return chosen;
    }

    /** The snapshot of a restored backup has no expiry time, because it may be the only complete copy. */
    private static boolean mayExpire(Snapshot snapshot) {
        return snapshot.getKind() == SnapshotKind.SNAPSHOT_SCHEDULED
                || (snapshot.getKind() == SnapshotKind.SNAPSHOT_BACKUP && snapshot.getExpiresNanos() != 0);
    }
}
