package io.dbfs.supernode;

import io.dbfs.common.ClusterId;
import io.dbfs.common.metrics.MetricValues;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.HealthFinding;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.Severity;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.registry.ClusterRegistry;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The system-wide metrics. Only the leader exports them, because it receives the nodes' reports and because values from
 * several processes would be summed.
 */
final class SupernodeMetrics {
    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final Supplier<List<HealthFinding>> findings;

    /** @param findings returns those of the health checks */
    SupernodeMetrics(SupernodeState state, ClusterRegistry registry, Supplier<List<HealthFinding>> findings) {
        this.state = state;
        this.registry = registry;
        this.findings = findings;
    }

    void describe(Metrics metrics) {
        counted(
                metrics,
                "dbfs_inodes",
                "Files and directories in the namespace.",
                names -> names.namespace().getInodes());
        counted(
                metrics,
                "dbfs_orphans",
                "Deleted files that are still open.",
                names -> names.namespace().getOrphans());
        counted(
                metrics,
                "dbfs_releases_pending",
                "Deleted files whose data has not been released by their clusters yet.",
                names -> names.namespace().getReleasesPending());
        counted(metrics, "dbfs_mounts", "Connected mounts and gateways.", names -> {
            long[] count = {0};
            names.sessions().forEach((id, session) -> count[0]++);
            return count[0];
        });
        perTarget(
                metrics,
                "dbfs_content_backup_failures",
                "Consecutive failed runs of a content backup, by target.",
                BackupTargetStatus::getFailures);
        perTarget(
                metrics,
                "dbfs_content_backup_interval_seconds",
                "The interval of the content backups to a target, or 0 if they are not scheduled.",
                status -> status.getTarget().getIntervalSeconds());
        perTarget(
                metrics,
                "dbfs_content_backup_last_success_timestamp_seconds",
                "The time of the newest complete content backup to a target, or 0 if there is none.",
                status -> status.getLastSuccess().getTimeMillis() / 1000);
        metrics.gauges("dbfs_health", "Unmuted findings of `dbfs health`, by code and severity.", this::addFindings);
        metrics.gauges(
                "dbfs_nodes", "Storage nodes by health.", values -> clusters(status -> addNodes(status, values)));
        metrics.gauges(
                "dbfs_cluster_free_bytes",
                "Free space for new data in a cluster, after allowing for replication.",
                values -> clusters(status -> values.add(status.getFreeBytes(), "cluster", status.getName())));
    }

    private void counted(Metrics metrics, String name, String help, ToLongFunction<NamesReader> count) {
        metrics.gauges(name, help, values -> {
            if (state.leads()) {
                values.add(state.readHere(count::applyAsLong));
            }
        });
    }

    private void perTarget(Metrics metrics, String name, String help, ToLongFunction<BackupTargetStatus> value) {
        metrics.gauges(name, help, values -> {
            if (state.leads()) {
                for (BackupTargetStatus status : state.readHere(NamesReader::backupTargets)) {
                    values.add(
                            value.applyAsLong(status),
                            "target",
                            status.getTarget().getName());
                }
            }
        });
    }

    /** Does nothing on a follower. */
    private void clusters(Consumer<ClusterStatus> reader) {
        if (state.leads()) {
            for (RegisteredCluster cluster : state.readHere(NamesReader::clusters)) {
                reader.accept(registry.status(new ClusterId(cluster.getId()), cluster.getName()));
            }
        }
    }

    private void addFindings(MetricValues values) {
        Map<String, List<HealthFinding>> codes = findings.get().stream()
                .filter(finding -> finding.getMutedUntilMillis() == 0)
                .collect(Collectors.groupingBy(HealthFinding::getCode));
        codes.forEach((code, subjects) -> values.add(
                subjects.size(),
                "code",
                code,
                "severity",
                subjects.get(0).getSeverity() == Severity.SEVERITY_ERROR ? "error" : "warning"));
    }

    private static void addNodes(ClusterStatus cluster, MetricValues values) {
        for (Health health : Health.values()) {
            if (health == Health.UNRECOGNIZED || health == Health.HEALTH_UNSPECIFIED) {
                continue;
            }
            long count = cluster.getNodesList().stream()
                    .map(NodeStatus::getHealth)
                    .filter(health::equals)
                    .count();
            values.add(
                    count, "cluster", cluster.getName(), "health", health.name().toLowerCase(Locale.ROOT));
        }
    }
}
