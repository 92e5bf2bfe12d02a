package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ForeignPeer;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.ScheduledBackupStatus;
import io.dbfs.proto.SupernodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Health rules for the supernode's processes and all metadata replicas. */
final class SupernodeRules {
    private static final int PROCESSES_MIN = 3;

    private SupernodeRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        List<SupernodeStatus> supernodes = system.status().getSupernodesList();
        if (supernodes.size() < PROCESSES_MIN && !system.isLocal()) {
            found.accept(new Finding(
                    HealthCode.SUPERNODE_ALONE,
                    "supernode",
                    supernodes.size() + " of " + PROCESSES_MIN + " processes"));
        }
        for (SupernodeStatus supernode : supernodes) {
            String subject = "supernode " + supernode.getAddress();
            replica(supernode.getReplica(), subject, found);
            if (supernode.getReplica().getState() == ReplicaState.REPLICA_UNREACHABLE) {
                found.accept(new Finding(HealthCode.SUPERNODE_SILENT, subject, "not responding to the leader"));
            }
            if (supernode.getDiskFull()) {
                found.accept(new Finding(HealthCode.SUPERNODE_DISK_FULL, subject, "only the reserve is left"));
            }
            if (supernode.hasScheduledBackups()) {
                backups(supernode.getScheduledBackups(), subject, found);
            }
            if (supernode.getAuditLinesLost() > 0) {
                found.accept(new Finding(
                        HealthCode.AUDIT_LOG_INCOMPLETE,
                        subject,
                        Quantities.count(supernode.getAuditLinesLost(), "entry was", "entries were") + " lost"));
            }
        }
        for (ForeignPeer peer : system.status().getForeignPeersList()) {
            // The rest of the message is the remedy, which a finding has in its own field.
            found.accept(new Finding(
                    HealthCode.SYSTEM_MISMATCH,
                    "host " + peer.getHost(),
                    peer.getDetail().split("\\. ", 2)[0]));
        }
        if (system.status().getRollback().getSuspected()) {
            found.accept(new Finding(
                    HealthCode.ROLLBACK_SUSPECTED, "supernode", "storage nodes have seen a newer namespace"));
        }
        for (ClusterStatus cluster : system.status().getClustersList()) {
            if (cluster.getFigures().getRollback().getSuspected()) {
                found.accept(new Finding(
                        HealthCode.ROLLBACK_SUSPECTED,
                        "cluster " + cluster.getName(),
                        "its nodes store chunks that are newer than its metadata"));
            }
            for (NodeStatus node : cluster.getNodesList()) {
                if (node.getHealth() == Health.HEALTHY) {
                    replica(node.getReplica(), "node " + node.getName(), found);
                }
            }
        }
    }

    private static void backups(ScheduledBackupStatus backups, String subject, Consumer<Finding> found) {
        boolean failing = !backups.getFailure().isEmpty();
        if (failing || backups.getAgeMillis() > 2 * backups.getIntervalMillis()) {
            String age = Quantities.describeTime(Duration.ofMillis(backups.getAgeMillis()));
            String newest = backups.getBackupsCount() == 0 ? "no backup yet" : "the newest backup is " + age + " old";
            found.accept(new Finding(
                    HealthCode.BACKUP_OVERDUE, subject, newest + (failing ? "; " + backups.getFailure() : "")));
        }
    }

    private static void replica(ReplicaStatus replica, String subject, Consumer<Finding> found) {
        if (replica.getState() == ReplicaState.REPLICA_HALTED) {
            found.accept(new Finding(HealthCode.REPLICA_HALTED, subject, replica.getDetail()));
        } else if (replica.getState() == ReplicaState.REPLICA_REFILLING) {
            found.accept(new Finding(HealthCode.REPLICA_REFILLING, subject, replica.getDetail()));
        }
    }
}
