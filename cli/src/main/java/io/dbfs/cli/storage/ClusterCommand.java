package io.dbfs.cli.storage;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.status.ClusterJson;
import io.dbfs.admin.tree.ErasureForecast;
import io.dbfs.admin.tree.ReplicaCountAdmin;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Confirmation;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.cli.monitor.MirrorText;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.PairStatus;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs cluster}. */
@Command(
        name = "cluster",
        description = {
            "Lists clusters and manages their replicas, mirrors and failover.",
            "A cluster is a group of storage nodes. A mirror is a second cluster that replicates its"
                    + " files and can take over from it."
        },
        footer = "dbfs cluster list")
final class ClusterCommand extends BaseCommand {
    /** Longer than the lease of a cluster. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration FAILBACK_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(15);

    /** When a change is acknowledged. */
    enum Mode {
        ASYNC,
        SYNC
    }

    @Command(
            name = "list",
            description = "Lists clusters with their nodes, files, free space and mirror lag.",
            footer = "dbfs cluster list")
    void list(@Mixin ClusterOptions system, @Mixin Output.Lines output) {
        List<ClusterStatus> clusters = system.admin().clusters();
        AlignedTable table = new AlignedTable("CLUSTER", "LEADER", "NODES", "FILES", "FREE", "MIRROR");
        clusters.forEach(cluster -> table.row(
                cluster.getName(),
                cluster.getLeader().isEmpty() ? "none" : cluster.getLeader(),
                ClusterJson.healthy(cluster) + " of " + cluster.getNodesCount(),
                cluster.getFigures().getFiles(),
                Quantities.describeBytes(cluster.getFreeBytes()),
                MirrorText.of(cluster)));
        output.print(clusters.stream().map(ClusterJson::of).toList(), table);
    }

    @Command(
            name = "set",
            description = {
                "Changes the replicas, erasure coding or disk class of a cluster.",
                "They apply to all files without a policy of their own (see `dbfs policy`). Existing data is"
                        + " converted in the background. Lowering the redundancy asks for confirmation."
            },
            footer = "dbfs cluster set main --replicas 3")
    void set(
            @Mixin SystemFlags system,
            @Parameters(
                            index = "0",
                            paramLabel = "CLUSTER",
                            description = "The cluster name, as shown by `dbfs cluster list`.")
                    String name,
            @Option(
                            names = "--replicas",
                            paramLabel = "N",
                            description = "The number of replicas, from 1 to 5, and at most the number of hosts.")
                    @Nullable
                    Integer replicas,
            @Mixin DiskPolicyOptions diskOptions,
            @Mixin Confirmation confirmation)
            throws IOException {
        Optional<DiskPolicy> disks = diskOptions.policy();
        Optional<ErasurePolicy> erasure = diskOptions.erasure();
        if (replicas != null) {
            ArgumentChecks.requireRange("--replicas", replicas, 1, ReplicaLimits.MAX);
        } else if (disks.isEmpty() && erasure.isEmpty()) {
            throw CommandFailure.usage("no setting is given (expected: --replicas, --erasure, --class or --move-to)");
        }
        ReplicaCountAdmin counts = system.admin().replicaCounts();
        ClusterStatus cluster = counts.cluster(name);
        if (disks.isPresent() || erasure.isPresent()) {
            counts.requireDiskClasses();
        }
        int copies = Objects.requireNonNullElse(replicas, cluster.getReplicas());
        Optional<ErasureForecast> forecast = erasure.flatMap(given -> counts.forecast(cluster, given));
        DiskPolicyOptions.confirm(forecast.stream().toList(), copies, confirmation, err());
        if (erasure.isPresent()) {
            DiskPolicyOptions.confirmChange(
                    cluster.getFigures().getErasure(), erasure.get(), copies, confirmation, err());
        }
        if (replicas != null) {
            setReplicas(counts, cluster, replicas, confirmation);
        }
        if (disks.isPresent()) {
            DiskPolicyOptions.warnOfMissingClasses(disks.get(), cluster, err());
            counts.setDisks(cluster, disks.get());
            out().println("cluster " + name + " stores data on " + DiskPolicyOptions.describe(disks.get(), "any disk"));
            out().println(DiskPolicyOptions.FOLLOW);
        }
        if (erasure.isPresent()) {
            counts.setErasure(cluster, erasure.get());
            awaitReport(
                    counts, name, reported -> reported.getFigures().getErasure().equals(erasure.get()));
            forecast.ifPresent(known -> out().println(known.survival() + "\n"
                    + known.savings(copies, Math.max(0, cluster.getTotalBytes() - cluster.getFreeBytes()))));
            out().println("by default, the data of cluster " + name + " is "
                    + DiskPolicyOptions.describe(erasure.get(), "not erasure-coded"));
            out().println(DiskPolicyOptions.FOLLOW_ERASURE);
        }
    }

    private void setReplicas(ReplicaCountAdmin counts, ClusterStatus cluster, int replicas, Confirmation confirmation)
            throws IOException {
        String name = cluster.getName();
        if (replicas < cluster.getReplicas()) {
            confirmation.require(
                    ReplicasText.lowering("cluster " + name + " from " + cluster.getReplicas(), replicas), err());
        }
        counts.set(cluster, replicas);
        awaitReport(counts, name, reported -> reported.getReplicas() == replicas);
        out().println("cluster " + name + " keeps " + ReplicasText.count(replicas));
        if (replicas != cluster.getReplicas()) {
            out().println(ReplicasText.FOLLOW);
        }
    }

    /** The status follows with the cluster's next report, and the next command must compare with the new setting. */
    private void awaitReport(ReplicaCountAdmin counts, String name, Predicate<ClusterStatus> hasChange) {
        if (!Polling.await(() -> hasChange.test(counts.cluster(name)), REPORT_TIMEOUT)) {
            err().println("the cluster has accepted the change, but has not reported it to the supernode yet");
        }
    }

    @Command(
            name = "mirror",
            description = {
                "Starts replicating a cluster to a mirror.",
                "The mirror must be a new cluster. After this command, start its nodes with the key"
                        + " `cluster` set to MIRROR."
            },
            footer = {"dbfs cluster mirror main standby", "dbfs cluster mirror main standby --mode sync"})
    void mirror(
            @Mixin SystemFlags system,
            @Parameters(
                            index = "0",
                            paramLabel = "CLUSTER",
                            description = "The cluster name, as shown by `dbfs cluster list`.")
                    String cluster,
            @Parameters(index = "1", paramLabel = "MIRROR", description = "The name of the new mirror cluster.")
                    String mirror,
            @Option(
                            names = "--mode",
                            paramLabel = "MODE",
                            description =
                                    "With async (the default), changes are replicated after they are acknowledged. With sync,"
                                            + " every write waits for the mirror, so synced data is not lost while the mirror is in sync.")
                    @Nullable
                    Mode mode) {
        system.admin().mirrors().mirror(cluster, mirror, mode == Mode.SYNC);
        out().println("the files of " + cluster + " will be replicated to the nodes with `cluster: " + mirror
                + "`; dbfs cluster list shows the progress");
    }

    @Command(
            name = "unmirror",
            description = {
                "Stops replicating a cluster to its mirror.",
                "The nodes of the mirror can then be stopped. To resume replication, run `dbfs cluster"
                        + " mirror` with the same names."
            },
            footer = "dbfs cluster unmirror main")
    void unmirror(
            @Mixin SystemOptions system,
            @Parameters(
                            index = "0",
                            paramLabel = "CLUSTER",
                            description = "The cluster name, as shown by `dbfs cluster list`.")
                    String cluster) {
        system.admin().mirrors().unmirror(cluster);
        out().println("cluster " + cluster + " is no longer mirrored");
    }

    @Command(
            name = "fail",
            description = {
                "Fails over from a lost cluster to its mirror.",
                "The mirror then serves all reads and writes for the files of the cluster. Failover takes up"
                        + " to 20 seconds, because the old cluster must be fenced first. Files with changes that were"
                        + " not replicated are listed."
            },
            footer = "dbfs cluster fail main")
    void fail(
            @Mixin SystemOptions system,
            @Parameters(
                            index = "0",
                            paramLabel = "CLUSTER",
                            description = "The cluster name, as shown by `dbfs cluster list`.")
                    String cluster,
            @Option(
                            names = "--force",
                            description =
                                    "Fail over even if the mirror lacks files or has lost chunks. These files will be empty or unreadable.")
                    boolean force) {
        AdminClient admin = system.admin();
        PairStatus mirror = partnerOf(admin, cluster);
        if (!Polling.await(() -> admin.mirrors().fail(cluster, force), FAILOVER_TIMEOUT)) {
            throw CommandFailure.unavailable("the mirror of cluster " + cluster
                    + " has not taken over yet; check that a majority of its nodes is running, then run the"
                    + " command again to keep waiting");
        }
        out().println("the mirror now serves the files of " + cluster);
        // The mirror may have fallen out of sync just before the failover, which then records a gap.
        if (mirror.getServes()) {
            out().println("it took over in an earlier failover");
        } else if (mirror.getInSync() && partnerOf(admin, cluster).getGapsList().equals(mirror.getGapsList())) {
            out().println("nothing is missing: every change was replicated before it was acknowledged");
            return;
        }
        out().println(describeLoss(mirror.getLag()));
        printMissing(admin, mirror.getLag());
        out().println("if " + cluster + " returns with its data, it keeps the missing versions: dbfs retained list");
    }

    private static PairStatus partnerOf(AdminClient admin, String cluster) {
        return admin.clusters().stream()
                .map(ClusterStatus::getPair)
                .filter(pair -> pair.getPartner().equals(cluster))
                .findFirst()
                .orElse(PairStatus.getDefaultInstance());
    }

    private static String describeLoss(MirrorLag lag) {
        if (lag.getCompares()) {
            return "the mirror was incomplete, so any file may be empty or outdated; dbfs fsck lists the empty ones";
        }
        return lag.getCopiedNanos() == 0
                ? "changes made before the failure may be missing; the mirror's lag is unknown"
                : "changes made after "
                        + Instant.EPOCH.plusNanos(lag.getCopiedNanos()).truncatedTo(ChronoUnit.SECONDS)
                        + " may be missing";
    }

    private void printMissing(AdminClient admin, MirrorLag lag) {
        if (lag.getFiles() == 0) {
            return;
        }

        Map<Long, List<String>> paths = admin.paths(lag.getInodesList(), progress());
        out().println("changes to " + lag.getFiles()
                + (lag.getFiles() == 1
                        ? " file were not replicated; it is empty or has its earlier contents:"
                        : " files were not replicated; these files are empty or have their earlier contents:"));
        lag.getInodesList()
                .forEach(inode -> out().println("  "
                        + String.join(", ", paths.getOrDefault(inode, List.of("deleted file, inode " + inode)))));
        if (lag.getInodesCount() < lag.getFiles()) {
            out().println("  and others");
        }
    }

    @Command(
            name = "recover",
            description = {
                "Fails back from a mirror to the original cluster.",
                "The original cluster must be running again. It copies the latest changes from the mirror"
                        + " first, so no data is lost. File operations pause for a few seconds during the switch."
            },
            footer = "dbfs cluster recover main")
    void recover(
            @Mixin SystemOptions system,
            @Parameters(
                            index = "0",
                            paramLabel = "CLUSTER",
                            description = "The cluster name, as shown by `dbfs cluster list`.")
                    String cluster,
            @Option(
                            names = "--force",
                            description =
                                    "Fail back even if the cluster has lost chunks. The affected files will be unreadable.")
                    boolean force) {
        if (!Polling.await(() -> system.admin().mirrors().recover(cluster, force), FAILBACK_TIMEOUT)) {
            throw CommandFailure.unavailable("cluster " + cluster
                    + " did not catch up in time, so its mirror remains active; try again when there are fewer writes");
        }
        PairStatus pair = SystemAccess.named(system.admin().status(), cluster).getPair();
        if (pair.getMirror()) {
            out().println("the mirror " + cluster + " serves the files of " + pair.getPartner()
                    + "; to fail back, run: dbfs cluster recover " + pair.getPartner());
        } else {
            out().println("cluster " + cluster + " serves its files again");
        }
    }
}
