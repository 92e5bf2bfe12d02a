package io.dbfs.cli.storage;

import com.google.gson.JsonObject;
import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.ErasureForecast;
import io.dbfs.admin.tree.ErasurePolicyView;
import io.dbfs.admin.tree.PolicyAdmin;
import io.dbfs.admin.tree.ReplicaCountAdmin;
import io.dbfs.admin.tree.ReplicaCountAdmin.Change;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Confirmation;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.StorageClasses;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.Inode;
import io.dbfs.proto.StorageClass;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs policy}. */
@Command(
        name = "policy",
        description = "Controls the redundancy, disk class and mirroring of a directory's files.",
        footer = {"dbfs policy set /projects --replicas 3", "dbfs policy set /projects --mirror"})
final class PolicyCommand extends BaseCommand {
    /** The settings to change, of which there is at least one. */
    static final class Policy extends DiskPolicyOptions {
        @Option(names = "--mirror", description = "Store new files in a mirrored cluster.")
        private boolean mirror;

        @Option(names = "--no-mirror", description = "Store new files in any cluster.")
        private boolean any;

        @Option(
                names = "--replicas",
                paramLabel = "N",
                description =
                        "The number of replicas, from 1 to 5 and at most the number of hosts, or `default` for that of the cluster.")
        private @Nullable String replicas;
    }

    @Command(
            name = "set",
            description = {
                "Sets the placement policy for new files in a directory.",
                "New subdirectories inherit the policy. Existing files stay in their current clusters, and change their number of"
                        + " replicas, erasure coding and disk class only with --recursive. Lowering the redundancy asks for confirmation. Each of the three can be changed independently."
            },
            footer = {
                "dbfs policy set /projects --replicas 3 --recursive",
                "dbfs policy set /archive --erasure 4+2 --after 1d --recursive",
                "dbfs policy set /scratch --class ssd --move-to hdd --after 7d",
                "dbfs policy set /projects --mirror --recursive"
            })
    void set(
            @Mixin SystemFlags system,
            @Parameters(
                            index = "0",
                            paramLabel = "DIR",
                            converter = PathArgument.class,
                            description = PathArgument.DESCRIPTION)
                    String path,
            @ArgGroup(exclusive = false, multiplicity = "1") Policy policy,
            @Option(
                            names = "--recursive",
                            description =
                                    "Also apply the policy to all existing subdirectories, and the number of replicas, erasure coding and the disk class to existing files.")
                    boolean recursive,
            @Mixin Confirmation confirmation)
            throws IOException {
        if (policy.mirror && policy.any) {
            throw CommandFailure.usage("--mirror and --no-mirror are mutually exclusive");
        }
        String replicas = policy.replicas;
        int count = replicas == null ? 0 : parseReplicas(replicas);
        Optional<DiskPolicy> disks = policy.policy();
        Optional<ErasurePolicy> erasure = policy.erasure();

        PolicyAdmin policies = system.admin().policies();
        ReplicaCountAdmin counts = system.admin().replicaCounts();
        Inode directory = policies.find(path);
        if (disks.isPresent()) {
            counts.requireDiskClasses();
            system.admin()
                    .clusters()
                    .forEach(cluster -> DiskPolicyOptions.warnOfMissingClasses(disks.get(), cluster, err()));
        }
        int copies = replicas == null ? directory.getStorageClass().getReplicas() : count;
        erasure.ifPresent(given -> counts.requireDiskClasses());
        List<ErasureForecast> forecasts = erasure.map(counts::forecast).orElse(List.of());
        if (forecasts.isEmpty() && erasure.flatMap(ErasureShape::of).isPresent()) {
            throw CommandFailure.failed(
                    "no cluster has storage nodes that could hold the shape; add hosts with dbfs join first");
        }
        if (replicas != null) {
            counts.requireHosts(count);
            if (!confirmation.isGiven() && counts.lowers(directory, count, recursive, progress())) {
                confirmation.require(
                        ReplicasText.lowering((recursive ? "files below " : "new files in ") + path, count), err());
            }
        }
        DiskPolicyOptions.confirm(forecasts, copies, confirmation, err());
        if (erasure.isPresent() || replicas != null) {
            confirmChange(system.admin().clusters(), directory.getStorageClass(), change(policy, count), confirmation);
        }
        if (policy.mirror || policy.any) {
            setMirror(policies, path, directory.getId(), policy.mirror, recursive);
        }
        long bytes = recursive && !forecasts.isEmpty() ? system.admin().estimateBytes(path) : 0;
        forecasts.forEach(forecast -> out().println(forecast.survival() + "\n" + forecast.savings(copies, bytes)));
        if (replicas != null || disks.isPresent() || erasure.isPresent()) {
            apply(counts, path, directory, change(policy, count), recursive);
        }
    }

    private void confirmChange(
            List<ClusterStatus> clusters, StorageClass before, Change change, Confirmation confirmation)
            throws IOException {
        StorageClass after = StorageClasses.change(before, change.storage(), change.parts());
        for (ClusterStatus cluster : clusters) {
            ErasurePolicy usual = cluster.getFigures().getErasure();
            DiskPolicyOptions.confirmChange(
                    StorageClasses.erasure(before, usual),
                    StorageClasses.erasure(after, usual),
                    after.getReplicas() == 0 ? Math.max(1, cluster.getReplicas()) : after.getReplicas(),
                    confirmation,
                    err());
        }
    }

    private void setMirror(PolicyAdmin policies, String path, long id, boolean mirror, boolean recursive) {
        long directories = recursive ? policies.setBelow(id, mirror) : policies.set(id, mirror);
        out().println("new files in " + tree(path, directories) + " are stored in "
                + (mirror ? "a mirrored cluster" : "any cluster"));
    }

    private static Change change(Policy policy, int replicas) {
        Optional<DiskPolicy> disks = policy.policy();
        StorageClass.Builder storage =
                StorageClasses.of(replicas, disks.orElse(DiskPolicy.getDefaultInstance())).toBuilder();
        policy.erasure().ifPresent(storage::setErasure);
        ClassParts withDisks = policy.replicas == null ? ClassParts.PART_DISKS : ClassParts.PARTS_ALL;
        ClassParts withoutDisks = policy.replicas == null ? ClassParts.PART_ERASURE : ClassParts.PART_REPLICAS;
        return new Change(storage.build(), disks.isPresent() ? withDisks : withoutDisks);
    }

    private static String describe(Change change) {
        String disks =
                "stored on " + DiskPolicyOptions.describe(change.storage().getDisks(), "the cluster's disk class");
        String erasure = " are "
                + DiskPolicyOptions.describe(
                        change.storage().getErasure(), "erasure-coded only if the cluster's default applies");
        if (change.parts() == ClassParts.PART_ERASURE) {
            return erasure;
        }
        return (change.parts() == ClassParts.PART_DISKS
                        ? " are " + disks
                        : " get " + ReplicasText.count(change.storage().getReplicas())
                                + (change.parts() == ClassParts.PARTS_ALL ? ", " + disks : ""))
                + (change.storage().hasErasure() ? ", and" + erasure : "");
    }

    private static int parseReplicas(String text) {
        if (text.equals("default")) {
            return 0;
        }
        if (!text.matches("[1-" + ReplicaLimits.MAX + "]")) {
            throw CommandFailure.usage(
                    "--replicas: " + text + " (expected: 1 to " + ReplicaLimits.MAX + ", or default)");
        }
        return Integer.parseInt(text);
    }

    private void apply(ReplicaCountAdmin counts, String path, Inode directory, Change change, boolean recursive) {
        if (!recursive) {
            counts.set(directory, change);
            out().println("new files in " + path + describe(change) + "; --recursive also changes existing files");
            return;
        }
        out().println("visiting all files below " + path + "; if this is interrupted, run the same command again");
        out().flush();
        ReplicaCountAdmin.Changed changed = counts.setBelow(directory.getId(), change, progress());
        out().println(changed.files() + (changed.files() == 1 ? " file" : " files") + " and all new files in "
                + tree(path, changed.directories()) + describe(change));
        String follow = change.parts() == ClassParts.PART_DISKS ? DiskPolicyOptions.FOLLOW : ReplicasText.FOLLOW;
        out().println(change.storage().hasErasure() ? DiskPolicyOptions.FOLLOW_ERASURE : follow);
    }

    private static String tree(String path, long directories) {
        return directories == 1 ? path : path + " and " + (directories - 1) + " subdirectories";
    }

    @Command(
            name = "show",
            description = "Shows the placement policy of a directory.",
            footer = "dbfs policy show /projects")
    void show(
            @Mixin SystemFlags system,
            @Mixin Output.Lines output,
            @Parameters(
                            index = "0",
                            paramLabel = "DIR",
                            converter = PathArgument.class,
                            description = PathArgument.DESCRIPTION)
                    String path) {
        Inode directory = system.admin().policies().find(path);
        boolean isMirrored = directory.getMirrored();
        int replicas = directory.getStorageClass().getReplicas();
        List<String> homes = system.admin().mirrors().mirrored();
        JsonObject json = new JsonObject();
        json.addProperty("path", path);
        json.addProperty("mirror", isMirrored);
        json.addProperty("clusters", String.join(",", homes));
        json.addProperty("replicas", replicas == 0 ? null : Integer.valueOf(replicas));
        Optional<DiskPolicyView> disks = Optional.ofNullable(
                DiskPolicyView.of(directory.getStorageClass().getDisks()));
        json.addProperty("disk_class", disks.map(DiskPolicyView::diskClass).orElse(""));
        json.addProperty("move_to", disks.map(DiskPolicyView::moveTo).orElse(""));
        json.addProperty(
                "after_seconds", disks.map(DiskPolicyView::afterSeconds).orElse(0));
        Optional<ErasurePolicyView> erasure = Optional.ofNullable(
                ErasurePolicyView.of(directory.getStorageClass().getErasure()));
        json.addProperty("erasure", erasure.map(ErasurePolicyView::shape).orElse(""));
        json.addProperty(
                "erasure_after_seconds",
                erasure.map(ErasurePolicyView::afterSeconds).orElse(0));
        json.addProperty("unfinished", directory.getClassUnfinished());
        output.println(
                json,
                path + ": new files are stored in " + text(isMirrored, homes)
                        + (replicas == 0 ? "" : "\n" + path + ": new files get " + ReplicasText.count(replicas))
                        + disks.map(given -> "\n" + path + ": new files are stored on " + given.describe())
                                .orElse("")
                        + erasure.map(given -> "\n" + path + ": new files are " + given.describe())
                                .orElseGet(() -> replicas == 0
                                        ? defaultErasure(path, system.admin().clusters())
                                        : "")
                        + (directory.getClassUnfinished()
                                ? "\n" + path
                                        + ": a recursive change of replicas has not finished; if it was interrupted, run it again"
                                : ""));
    }

    private static String defaultErasure(String path, List<ClusterStatus> clusters) {
        return clusters.stream()
                .flatMap(cluster -> Stream.ofNullable(
                                ErasurePolicyView.of(cluster.getFigures().getErasure()))
                        .map(policy -> "\n" + path + ": by the default of cluster " + cluster.getName() + ", files are "
                                + policy.describe()))
                .collect(Collectors.joining());
    }

    private static String text(boolean isMirrored, List<String> homes) {
        if (!isMirrored) {
            return "any cluster";
        }
        return homes.isEmpty()
                ? "a mirrored cluster, or in any cluster while none is mirrored"
                : "a mirrored cluster: " + String.join(", ", homes);
    }
}
