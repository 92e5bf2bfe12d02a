package io.dbfs.cli.monitor;

import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.node.NodeText;
import io.dbfs.admin.status.Verdict;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.Colours;
import io.dbfs.common.DiskFaults;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.ReplicaState;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Help.Ansi;

/** Formats the nodes of a cluster for {@code dbfs status}. */
record NodeTable(Ansi colours) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneId.systemDefault());

    String render(ClusterStatus cluster) {
        Set<String> failed = DiskFaults.of(cluster).keySet();
        AlignedTable table = new AlignedTable(
                "NODE",
                "NAME",
                "ADDRESS",
                "HEALTH",
                "ROLE",
                "CPU",
                "MEMORY",
                "DISK BUSY",
                "DISK FREE",
                "STORED",
                "VERSION",
                "CLASS");
        for (NodeStatus node : NodeText.byHost(cluster.getNodesList(), NodeStatus::getHost)) {
            HostLoad load = node.getLoad();
            boolean reported = hasReported(node);
            table.row(
                    node.getNodeId(),
                    node.getName(),
                    node.getAddress(),
                    failed.contains(node.getName())
                            ? Colours.paint(Verdict.PROBLEM, healthWithFailedDisk(node), colours)
                            : Colours.paint(verdict(node), health(node), colours),
                    node.getHealth() == Health.HEALTHY ? role(node) : StatusText.NOTHING,
                    reported ? percent(load.getCpu()) : StatusText.NOTHING,
                    reported ? percent(memoryUsed(load)) : StatusText.NOTHING,
                    reported ? percent(load.getDiskBusy()) : StatusText.NOTHING,
                    reported ? Quantities.describeBytes(node.getUsableFreeBytes()) : StatusText.NOTHING,
                    reported ? Quantities.describeBytes(node.getChunkBytes()) : StatusText.NOTHING,
                    node.getVersion(),
                    NodeText.disk(node.getDisk()));
        }
        return table.toString();
    }

    /** A node that only its cluster lists has no load, and one that failed before the supernode's last election has an empty load. */
    static boolean hasReported(NodeStatus node) {
        return node.hasLoad()
                && (node.getHealth() == Health.HEALTHY || node.getLoad().getDiskTotalBytes() > 0);
    }

    static Verdict verdict(NodeStatus node) {
        boolean expected = node.getStopped() || node.getMaintenanceUntilMillis() != 0;
        if (node.getHealth() == Health.HEALTHY && !expected) {
            return Replicas.isIdle(node.getReplica()) ? Verdict.PROBLEM : Verdict.OK;
        }
        return node.getHealth() == Health.DEAD && !expected ? Verdict.PROBLEM : Verdict.WARNING;
    }

    private static String healthWithFailedDisk(NodeStatus node) {
        if (node.getMaintenanceUntilMillis() != 0) {
            return NodeText.DISK_FAILED + ", " + maintenance(node);
        }
        return node.getHealth() == Health.DEAD ? NodeText.withFailedDisk("DEAD") : NodeText.DISK_FAILED;
    }

    private static String maintenance(NodeStatus node) {
        return "in maintenance until " + TIME.format(Instant.ofEpochMilli(node.getMaintenanceUntilMillis()));
    }

    private static String health(NodeStatus node) {
        if (node.getMaintenanceUntilMillis() == 0) {
            return presence(node);
        }
        String maintenance = maintenance(node);
        // The node is expected to be unreachable, so it is neither suspect nor dead.
        return node.getHealth() == Health.HEALTHY || node.getStopped()
                ? presence(node) + ", " + maintenance
                : maintenance + ", " + NodeText.unreachable(node.getSilentMillis());
    }

    private static String presence(NodeStatus node) {
        if (node.getStopped()) {
            return "stopped " + node.getSilentMillis() / 1000 + " s ago";
        }
        return switch (node.getHealth()) {
            case HEALTHY ->
                Replicas.isIdle(node.getReplica())
                        ? "replica " + Replicas.state(node.getReplica()).toUpperCase(Locale.ROOT)
                        : "healthy";
            case SUSPECT -> "suspect, " + NodeText.unreachable(node.getSilentMillis());
            case DEAD -> "DEAD, " + NodeText.unreachable(node.getSilentMillis());
            case HEALTH_UNSPECIFIED, UNRECOGNIZED -> "has not reported yet";
        };
    }

    private static String role(NodeStatus node) {
        return !node.getDisk().getPath().isEmpty()
                        && node.getReplica().getState() == ReplicaState.REPLICA_STATE_UNSPECIFIED
                ? NodeText.NO_ROLE
                : StatusText.role(node.getLeads());
    }

    private static double memoryUsed(HostLoad load) {
        long total = load.getMemoryTotalBytes();
        return total == 0 ? 0 : 1 - (double) load.getMemoryAvailableBytes() / total;
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.0f%%", share * 100);
    }
}
