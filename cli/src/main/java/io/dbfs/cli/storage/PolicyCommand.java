package io.dbfs.cli.storage;

import com.google.gson.JsonObject;
import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.PolicyAdmin;
import io.dbfs.admin.tree.ReplicaCountAdmin;
import io.dbfs.admin.tree.ReplicaCountAdmin.Change;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Confirmation;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ReplicaLimits;
import io.dbfs.common.StorageClasses;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.Inode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs policy}. */
@Command(
        name = "policy",
        description = "Controls the replicas, disk class and mirroring of a directory's files.",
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
                        + " replicas and disk class only with --recursive. Lowering the number asks for confirmation. The number of replicas and the disk options can be changed independently."
            },
            footer = {
                "dbfs policy set /projects --replicas 3 --recursive",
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
                                    "Also apply the policy to all existing subdirectories, and the number of replicas and the disk class to existing files.")
                    boolean recursive,
            @Mixin Confirmation confirmation)
            throws IOException {
        if (policy.mirror && policy.any) {
            throw CommandFailure.usage("--mirror and --no-mirror are mutually exclusive");
        }
        String replicas = policy.replicas;
        int count = replicas == null ? 0 : parseReplicas(replicas);
        Optional<DiskPolicy> disks = policy.policy();

        PolicyAdmin policies = system.admin().policies();
        ReplicaCountAdmin counts = system.admin().replicaCounts();
        Inode directory = policies.find(path);
        if (disks.isPresent()) {
            counts.requireDiskClasses();
            system.admin()
                    .clusters()
                    .forEach(cluster -> DiskPolicyOptions.warnOfMissingClasses(disks.get(), cluster, err()));
        }
        if (replicas != null) {
            counts.requireHosts(count);
            if (!confirmation.isGiven() && counts.lowers(directory, count, recursive, progress())) {
                confirmation.require(
                        ReplicasText.lowering((recursive ? "files below " : "new files in ") + path, count), err());
            }
        }
        if (policy.mirror || policy.any) {
            long id = directory.getId();
            long directories = recursive ? policies.setBelow(id, policy.mirror) : policies.set(id, policy.mirror);
            out().println("new files in " + tree(path, directories) + " are stored in "
                    + (policy.mirror ? "a mirrored cluster" : "any cluster"));
        }
        if (replicas != null || disks.isPresent()) {
            ClassParts withDisks = replicas == null ? ClassParts.PART_DISKS : ClassParts.PARTS_ALL;
            apply(
                    counts,
                    path,
                    directory,
                    new Change(
                            StorageClasses.of(count, disks.orElse(DiskPolicy.getDefaultInstance())),
                            disks.isPresent() ? withDisks : ClassParts.PART_REPLICAS),
                    recursive);
        }
    }

    private static String describe(Change change) {
        String disks =
                "stored on " + DiskPolicyOptions.describe(change.storage().getDisks(), "the cluster's disk class");
        return change.parts() == ClassParts.PART_DISKS
                ? " are " + disks
                : " get " + ReplicasText.count(change.storage().getReplicas())
                        + (change.parts() == ClassParts.PARTS_ALL ? ", " + disks : "");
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
        out().println(change.parts() == ClassParts.PART_DISKS ? DiskPolicyOptions.FOLLOW : ReplicasText.FOLLOW);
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
        json.addProperty("unfinished", directory.getClassUnfinished());
        output.println(
                json,
                path + ": new files are stored in " + text(isMirrored, homes)
                        + (replicas == 0 ? "" : "\n" + path + ": new files get " + ReplicasText.count(replicas))
                        + disks.map(given -> "\n" + path + ": new files are stored on " + given.describe())
                                .orElse("")
                        + (directory.getClassUnfinished()
                                ? "\n" + path
                                        + ": a recursive change of replicas has not finished; if it was interrupted, run it again"
                                : ""));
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
