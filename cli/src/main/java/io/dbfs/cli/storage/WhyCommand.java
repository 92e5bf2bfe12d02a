package io.dbfs.cli.storage;

import io.dbfs.admin.check.CopyGroup;
import io.dbfs.admin.check.FileCopyReport;
import io.dbfs.admin.check.MirroredCopy;
import io.dbfs.admin.tree.ErasurePolicyView;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.config.Quantities;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs why FILE}. */
@Command(
        name = "why",
        description = "Shows where a file's replicas are and which failures it survives.",
        footer = "dbfs why /projects/plan.txt")
final class WhyCommand extends BaseCommand {

    @Mixin
    private SystemOptions system;

    @Mixin
    private Output.Document output;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            converter = PathArgument.class,
            description = PathArgument.DESCRIPTION)
    private String path;

    @Override
    protected void run() {
        output.print(system.admin().replicas().locate(path), WhyCommand::print);
    }

    private static void print(FileCopyReport report, PrintWriter out) {
        out.println(NameOutput.shown(report.path()) + ": inode " + Long.toUnsignedString(report.inode()) + ", version "
                + report.version() + ", in cluster " + report.cluster() + ", set to "
                + ReplicasText.count(report.replicas())
                + Optional.ofNullable(report.disks())
                        .map(disks -> " on " + disks.describe())
                        .orElse("")
                + Optional.ofNullable(report.erasure())
                        .map(erasure -> ", " + erasure.describe())
                        .orElse(""));
        for (CopyGroup group : report.groups()) {
            Optional<CopyGroup.Shards> shards = Optional.ofNullable(group.shards());
            out.println("  " + group.chunks() + (group.chunks() == 1 ? " chunk, " : " chunks, ")
                    + Quantities.describeBytes(group.bytes()) + ": "
                    + (group.nodes().isEmpty()
                            ? "no readable replica"
                            : shards.map(known -> known.shape() + " shards ").orElse("") + "on "
                                    + group.nodes().stream()
                                            .map(report::located)
                                            .collect(Collectors.joining(", ")))
                    + (group.missing().isEmpty() ? "" : "; dead: " + String.join(", ", group.missing()))
                    + (group.damaged().isEmpty() ? "" : "; damaged: " + String.join(", ", group.damaged())));
            shards.ifPresent(known -> out.println("    " + known.survival()));
            if (!group.nodes().isEmpty()) {
                out.println("    verified since: " + verified(group));
            }
        }
        if (hasReplicasDespiteShape(report)) {
            out.println(
                    "  chunks keep their replicas while they are too new or too short for the shape, a clone needs replicas, or the shape does not fit (see: dbfs health)");
        }
        if (report.inlineBytes() > 0) {
            out.println("  inline data, " + Quantities.describeBytes(report.inlineBytes())
                    + ": on each of the cluster's " + report.voters().size() + " voting nodes");
        }
        MirroredCopy mirror = report.mirror();
        if (mirror != null) {
            out.println("  mirror " + mirror.cluster() + ": "
                    + (mirror.version() == null
                            ? "no readable replica"
                            : mirror.version() == report.version()
                                    ? "has the current version"
                                    : "has version " + mirror.version()));
        }
        out.println(report.verdict());
    }

    private static boolean hasReplicasDespiteShape(FileCopyReport report) {
        ErasurePolicyView policy = report.erasure();
        return policy != null
                && !policy.shape().equals(ErasurePolicyView.OFF)
                && report.groups().stream().anyMatch(group -> group.shards() == null);
    }

    private static String verified(CopyGroup group) {
        return group.verified().entrySet().stream()
                .map(entry -> entry.getKey() + " "
                        + (entry.getValue().equals(CopyGroup.NOT_YET) ? "(no full scrub yet)" : entry.getValue()))
                .collect(Collectors.joining(", "));
    }
}
