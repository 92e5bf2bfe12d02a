package io.dbfs.supernode.health;

import io.dbfs.common.DiskFaults;
import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.EnabledNode;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.StorageFigures;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Health rules for individual storage nodes. */
final class NodeRules {
    private static final Duration MAINTENANCE_LEFT = Duration.ofMinutes(10);
    private static final Duration DRAIN_IDLE_MAX = Duration.ofHours(1);
    private static final Duration SYNC_MAX = Duration.ofMillis(500);
    private static final int NEARLY_FULL_SHARE = 10;

    private NodeRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        for (ClusterStatus cluster : system.status().getClustersList()) {
            Map<String, String> faults = DiskFaults.of(cluster);
            faults.forEach((name, detail) -> found.accept(new Finding(HealthCode.DISK_FAILED, "node " + name, detail)));
            cluster.getNodesList().stream()
                    .filter(node -> !faults.containsKey(node.getName()))
                    .forEach(node -> check(node, "node " + node.getName(), system.now(), found));
        }
        notJoined(system, found);
    }

    private static void notJoined(HealthInputs system, Consumer<Finding> found) {
        List<NodeStatus> nodes = system.status().getClustersList().stream()
                .flatMap(cluster -> cluster.getNodesList().stream())
                .toList();
        // A node may have failed because its name or its address is taken, so both must match.
        Set<List<String>> seen = new HashSet<>();
        nodes.forEach(node -> seen.add(List.of(node.getName(), node.getAddress())));
        for (NodeStatus node : nodes) {
            for (EnabledNode neighbor : node.getNeighborsList()) {
                if (node.getHealth() == Health.HEALTHY
                        && seen.add(List.of(neighbor.getName(), neighbor.getAddress()))) {
                    found.accept(new Finding(
                            HealthCode.NODE_NOT_JOINED,
                            Quoting.line("node " + neighbor.getName()),
                            Quoting.line("the unit " + neighbor.getUnit() + " is enabled on " + node.getHost())));
                }
            }
        }
    }

    private static void check(NodeStatus node, String subject, Instant now, Consumer<Finding> found) {
        if (node.getHealth() == Health.HEALTHY) {
            disk(node, subject, found);
            storage(node, subject, found);
        } else if (node.getHealth() != Health.HEALTH_UNSPECIFIED) {
            silent(node, subject, now, found);
        }
        if (node.getDrains() && node.getChunkBytes() > 0 && node.getShrunkMillis() > DRAIN_IDLE_MAX.toMillis()) {
            found.accept(new Finding(
                    HealthCode.DRAIN_STUCK, subject, Quantities.describeBytes(node.getChunkBytes()) + " left"));
        }
    }

    private static void silent(NodeStatus node, String subject, Instant now, Consumer<Finding> found) {
        long maintenanceMillis = node.getMaintenanceUntilMillis() - now.toEpochMilli();
        if (maintenanceMillis > MAINTENANCE_LEFT.toMillis()) {
            return;
        }
        String detail = "unreachable for " + time(node.getSilentMillis());
        if (maintenanceMillis > 0) {
            found.accept(new Finding(HealthCode.NODE_MAINTENANCE_ENDS, subject, "ends in " + time(maintenanceMillis)));
        } else if (node.getStopped()) {
            found.accept(new Finding(HealthCode.NODE_STOPPED, subject, detail));
        } else {
            found.accept(
                    node.getHealth() == Health.DEAD
                            ? new Finding(HealthCode.NODE_DEAD, subject, detail + location(node))
                            : new Finding(HealthCode.NODE_SILENT, subject, detail));
        }
    }

    private static void disk(NodeStatus node, String subject, Consumer<Finding> found) {
        long total = node.getLoad().getDiskTotalBytes();
        long free = node.getUsableFreeBytes();
        if (free == 0 || free < total / NEARLY_FULL_SHARE) {
            found.accept(new Finding(
                    free == 0 ? HealthCode.DISK_FULL : HealthCode.DISK_NEARLY_FULL,
                    subject,
                    Quantities.describeBytes(free) + " of " + Quantities.describeBytes(total) + " free"
                            + location(node)));
        }
    }

    private static void storage(NodeStatus node, String subject, Consumer<Finding> found) {
        StorageFigures storage = node.getStorage();
        if (storage.getSyncMicros() > SYNC_MAX.toNanos() / 1000) {
            found.accept(new Finding(
                    HealthCode.DISK_SLOW,
                    subject,
                    storage.getSyncMicros() / 1000 + " ms average sync latency" + location(node)));
        }
        if (storage.getScrubOverdueMillis() > 0) {
            found.accept(
                    new Finding(HealthCode.SCRUB_OVERDUE, subject, "for " + time(storage.getScrubOverdueMillis())));
        }
        if (storage.getDamagedCopies() > 0) {
            found.accept(new Finding(HealthCode.DAMAGE_FOUND, subject, damage(storage) + location(node)));
        }
    }

    /** A node follows the repair of its damaged chunks, but not that of missing ones. */
    private static String damage(StorageFigures storage) {
        return storage.getDamagedCopies()
                + (storage.getDamagedCopies() == 1 ? " replica or shard" : " replicas or shards")
                + (storage.getDamagedWaiting() == 0
                        ? ""
                        : ", at least " + storage.getDamagedWaiting() + " not yet repaired");
    }

    private static String location(NodeStatus node) {
        return DiskFaults.location(node).map(disk -> "; disk " + disk).orElse("");
    }

    private static String time(long millis) {
        return Quantities.describeTime(Duration.ofSeconds(millis / 1000));
    }
}
