package io.dbfs.cli.monitor;

import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.connection.StatusMerge;
import io.dbfs.admin.node.EncryptionView;
import io.dbfs.admin.node.NodeText;
import io.dbfs.admin.status.BackupTargetView;
import io.dbfs.admin.status.ChangePins;
import io.dbfs.admin.status.FindingView;
import io.dbfs.admin.status.Verdict;
import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.EncodedView;
import io.dbfs.admin.tree.ErasurePolicyView;
import io.dbfs.admin.tree.SnapshotViews;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.Colours;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.Refusals;
import io.dbfs.common.config.Quantities;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.Protection;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ReplicaStatus;
import io.dbfs.proto.SupernodeStatus;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;

/**
 * Formats the status as text.
 *
 * @param colours from {@link io.dbfs.cli.base.Terminal#colours}
 */
public record StatusText(Ansi colours) {
    static final String NOTHING = "-";

    public String render(GetStatusReply status) {
        boolean fromLeader = !Refusals.refused(status.getRefusal());
        StringBuilder text = new StringBuilder();
        if (fromLeader && !status.getPartial()) {
            text.append("Health: ")
                    .append(summary(status))
                    .append(space(status))
                    .append("\n\n");
        }
        text.append("Supernodes\n").append(supernodes(status.getSupernodesList()));
        if (!StatusMerge.isKnown(status)) {
            return text.append("\nNo leader, and no responding supernode has an earlier state.\n")
                    .toString();
        }
        if (!fromLeader) {
            text.append("\nNo leader. Last known state, ").append(age(status)).append(":\n");
        } else if (status.getPartial()) {
            text.append("\nThe leader is new; not all nodes have reported to it yet.\n");
        }
        for (ClusterStatus cluster : status.getClustersList()) {
            text.append('\n')
                    .append(heading(cluster, fromLeader))
                    .append(classes(cluster))
                    .append(erasure(cluster))
                    .append(unresponsive(cluster))
                    .append(new NodeTable(colours).render(cluster))
                    .append(NodeText.faults(cluster));
        }
        if (status.getClustersCount() == 0 && fromLeader) {
            text.append("\nNo cluster has registered yet: start nodes.\n");
        }
        Replicas.notRunning(status)
                .forEach(line -> text.append("\n").append(line).append("\n"));
        text.append("\nMounts\n").append(mounts(status.getMountsList(), fromLeader));
        text.append(pins(status));
        text.append("\n")
                .append(status.getInodes())
                .append(status.getInodes() == 1 ? " inode, " : " inodes, ")
                .append(status.getOrphans())
                .append(" unlinked but open, ")
                .append(status.getReleasesPending())
                .append(" deleted files to release\n")
                .append(snapshots(SnapshotViews.Summary.of(status)))
                .append(contentBackups(status))
                .append(status.getSystemId().isEmpty() ? "" : "System ID: " + status.getSystemId() + "\n")
                .append(
                        status.getEncryption().getRecoveryKey().isEmpty()
                                ? ""
                                : "Encrypted at rest: "
                                        + EncryptionView.of(status).summary() + "\n")
                .append(warning(status.getProtection()));
        return text.toString();
    }

    private static String contentBackups(GetStatusReply status) {
        if (status.getBackupTargetsCount() == 0 && status.getFeatureLevel() >= FeatureLevel.RELEASE_0_4) {
            return "Content backups: none (see: dbfs backup target add --help)\n";
        }
        return BackupTargetView.of(status, InstantSource.system().instant()).stream()
                .map(target -> "Content backups to " + target.name() + ": " + target.describeState() + "\n")
                .collect(Collectors.joining());
    }

    private static String snapshots(SnapshotViews.Summary summary) {
        if (summary.count() == 0 && summary.schedule().isEmpty()) {
            return "";
        }
        return "Snapshots: " + summary.count() + ", holding " + summary.held().describe() + "; schedule: "
                + SnapshotViews.Rule.describe(summary.schedule()) + "\n";
    }

    /** Returns a line with the figures of {@code df}. An earlier release does not report them. */
    private static String space(GetStatusReply status) {
        return status.hasFreeBytes()
                ? "\nSpace for files: " + Quantities.describeBytes(status.getFreeBytes()) + " free of "
                        + Quantities.describeBytes(status.getTotalBytes())
                : "";
    }

    private String warning(Protection protection) {
        return switch (protection) {
            case PROTECTION_OFF ->
                "\n" + warning()
                        + ": this system runs without security: anyone who can reach its ports can read and delete all"
                        + " files (see: dbfs security enable --help)\n";
            case PROTECTION_OPTIONAL ->
                "\n" + warning() + ": processes without certificates are still accepted (see: dbfs security status)\n";
            case PROTECTION_REQUIRED, PROTECTION_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }

    private Ansi.Text warning() {
        return Colours.paint(Verdict.WARNING, "WARNING", colours);
    }

    private static String age(GetStatusReply status) {
        return status.hasStateAgeMillis()
                ? "from " + status.getStateAgeMillis() / 1000 + " s ago"
                : "from before the supernode was started";
    }

    private String supernodes(List<SupernodeStatus> supernodes) {
        AlignedTable table = new AlignedTable("ADDRESS", "ROLE", "REPLICA", "VERSION");
        for (SupernodeStatus supernode : supernodes) {
            boolean answers = supernode.getReplica().getState() != ReplicaState.REPLICA_UNREACHABLE;
            table.row(
                    supernode.getAddress(),
                    answers ? role(supernode) : NOTHING,
                    Colours.paint(verdict(supernode.getReplica()), Replicas.state(supernode.getReplica()), colours),
                    supernode.getVersion());
        }
        return table.toString();
    }

    /** Without a leading supernode the leaders of clusters are unknown. */
    private String heading(ClusterStatus cluster, boolean fromLeader) {
        String none = fromLeader ? "no leader" : "leader unknown";
        String leader = cluster.getLeader().isEmpty() ? none : "leader " + cluster.getLeader();
        String mirror = MirrorText.of(cluster);
        String name = "Cluster " + cluster.getName() + ": " + leader + (mirror.isEmpty() ? "" : ", " + mirror);
        if (!cluster.hasFigures()) {
            return name + ", files and chunks unknown\n";
        }
        String known = cluster.getLeader().isEmpty() ? ", last known: " : ", ";
        ClusterFigures figures = cluster.getFigures();
        long lost = figures.getChunksLost();
        long misplaced = figures.getChunksMisplaced();
        return name + known + Quantities.count(cluster.getReplicas(), "replica") + ", "
                + Quantities.count(figures.getFiles(), "file") + ", "
                + Quantities.count(figures.getChunks(), "chunk") + ", " + figures.getChunksBelowCopies()
                + " under-replicated"
                + (lost == 0
                        ? ""
                        : ", " + lost + " " + Colours.paint(Verdict.PROBLEM, "LOST", colours)
                                + " (see: dbfs status --lost)")
                + (misplaced == 0 ? "" : ", " + misplaced + " on too few hosts") + "\nAll replicas: " + usage(cluster)
                + (figures.getSnapshotBytes() == 0
                        ? ""
                        : ", " + Quantities.describeBytes(figures.getSnapshotBytes()) + " held only by snapshots")
                + (figures.getReclaimableBytes() == 0
                        ? ""
                        : ", " + Quantities.describeBytes(figures.getReclaimableBytes())
                                + " reclaimable (see: dbfs gc)")
                + "\n";
    }

    private static String erasure(ClusterStatus cluster) {
        return Stream.concat(
                        Stream.ofNullable(ErasurePolicyView.of(
                                        cluster.getFigures().getErasure()))
                                .map(policy -> "By default, data is " + policy.describe()),
                        EncodedView.of(cluster).stream().map(EncodedView::describe))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private static String unresponsive(ClusterStatus cluster) {
        String names = EncodedView.unresponsive(cluster).stream()
                .map(NodeStatus::getName)
                .sorted()
                .collect(Collectors.joining(", "));
        return names.isEmpty() || cluster.getFigures().getEncodedCount() == 0
                ? ""
                : "This assumes that all chunks have shards on the nodes that are not responding: " + names + "\n";
    }

    private static String classes(ClusterStatus cluster) {
        String space = cluster.getClassesList().stream()
                .map(part -> DiskClasses.text(part.getDiskClass()) + " " + Quantities.describeBytes(part.getFreeBytes())
                        + " free of " + Quantities.describeBytes(part.getUsedBytes() + part.getFreeBytes())
                        + (part.getFreeBytes() == 0 ? " (too few of these disks have space for all replicas)" : ""))
                .collect(Collectors.joining(", ", "Space by class: ", "\n"));
        DiskPolicyView policy = DiskPolicyView.of(cluster.getFigures().getDisks());
        return (cluster.getClassesCount() > 1 ? space : "")
                + (policy == null ? "" : "Data is stored on " + policy.describe() + "\n");
    }

    /** Describes the size of all replicas; what files do not reference is garbage. The sum lacks nodes that have not reported. */
    private static String usage(ClusterStatus cluster) {
        long stored = cluster.getNodesList().stream()
                .mapToLong(NodeStatus::getChunkBytes)
                .sum();
        long referenced = cluster.getFigures().getReferencedBytes();
        boolean complete =
                stored >= referenced && cluster.getNodesList().stream().allMatch(NodeTable::hasReported);
        return (complete ? "" : "at least ") + Quantities.describeBytes(stored) + " on disk, "
                + Quantities.describeBytes(referenced) + (complete ? " of it" : "") + " referenced by files";
    }

    private static String mounts(List<MountStatus> mounts, boolean fromLeader) {
        if (mounts.isEmpty()) {
            return "  none\n";
        }
        // The last two columns appear only if they have values.
        int columns = mounts.stream()
                        .anyMatch(mount -> mount.getRestarts().getCrashes()
                                        + mount.getRestarts().getReloads()
                                > 0)
                ? 7
                : 5;
        AlignedTable table = new AlignedTable(
                firstOf(columns, "HOST", "MOUNT POINT", "LAST SEEN", "VERSION", "LEASES", "CRASHES", "RELOADS"));
        mounts.forEach(mount -> table.row(firstOf(
                columns,
                mount.getHost(),
                mount.getMountPoint(),
                fromLeader ? ago(mount.getSilentMillis()) : "unknown",
                mount.getVersion(),
                Integer.toString(mount.getLeases()),
                mount.hasRestarts() ? Integer.toString(mount.getRestarts().getCrashes()) : "-",
                mount.hasRestarts() ? Integer.toString(mount.getRestarts().getReloads()) : "-")));
        return table.toString();
    }

    private static Object[] firstOf(int count, Object... cells) {
        return Arrays.copyOf(cells, count);
    }

    /** An earlier release reports neither Raft addresses nor votes. */
    private static String role(SupernodeStatus supernode) {
        boolean follows = supernode.getVotes() || supernode.getRaftAddress().isEmpty();
        return follows && !supernode.getLeaving() ? role(supernode.getLeads()) : Replicas.role(supernode);
    }

    static String role(boolean leads) {
        return leads ? "leader" : "follower";
    }

    private static String ago(long millis) {
        return String.format(Locale.ROOT, "%.1f s ago", millis / 1000.0);
    }

    private static Verdict verdict(ReplicaStatus replica) {
        return switch (replica.getState()) {
            case REPLICA_RUNNING -> Verdict.OK;
            case REPLICA_REFILLING, REPLICA_STATE_UNSPECIFIED, UNRECOGNIZED -> Verdict.WARNING;
            case REPLICA_HALTED, REPLICA_UNREACHABLE -> Verdict.PROBLEM;
        };
    }

    /** A fault becomes a finding only after a delay, and a local system without security never does, but the text shows both at once. */
    private String summary(GetStatusReply status) {
        String codes = status.getFindingsList().stream()
                .map(FindingView::of)
                .filter(finding -> finding.mutedUntil() == null)
                .map(finding -> Colours.paint(finding.verdict(), finding.code(), colours)
                        .toString())
                .distinct()
                .collect(Collectors.joining(", "));
        if (!codes.isEmpty()) {
            return codes + " (see: dbfs health)";
        }
        boolean warns = !warning(status.getProtection()).isEmpty()
                || !Replicas.notRunning(status).isEmpty()
                || status.getClustersList().stream()
                        .flatMap(cluster -> cluster.getNodesList().stream())
                        .anyMatch(node -> NodeTable.verdict(node) != Verdict.OK);
        return warns
                ? Colours.paint(Verdict.WARNING, "see the warnings below", colours)
                        .toString()
                : Colours.paint(Verdict.OK, "no problems found", colours).toString();
    }

    /** A table with its heading; empty if there is none. */
    private static String pins(GetStatusReply status) {
        List<ChangePins.View> pins = ChangePins.of(status);
        if (pins.isEmpty()) {
            return "";
        }
        AlignedTable table = new AlignedTable("KEEPS CHANGES", "OF", "AFTER", "UNTIL");
        pins.forEach(pin -> table.row(pin.consumer(), pin.log(), pin.index(), pin.expires()));
        return "\nChange logs\n" + table;
    }
}
