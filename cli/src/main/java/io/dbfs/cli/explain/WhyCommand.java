package io.dbfs.cli.explain;

import io.dbfs.cli.options.NameOutput;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemPath;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.common.config.Quantities;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs why FILE}. */
@Command(
        name = "why",
        description = "Shows where a file's replicas are and which failures it survives.",
        footer = "dbfs why /projects/plan.txt")
public final class WhyCommand implements Runnable {
    private static final int LOSSES_SHOWN = 5;

    @Mixin
    private SystemQuery query;

    @Parameters(index = "0", paramLabel = "FILE", converter = SystemPath.class, description = SystemPath.DESCRIPTION)
    private String path;

    @Override
    public void run() {
        try (SystemAccess access = query.open()) {
            query.print(new FileLocator(access).locate(path), WhyCommand::print);
        }
    }

    private static void print(FileCopyReport report, PrintWriter out) {
        out.println(NameOutput.shown(report.path()) + ": inode " + Long.toUnsignedString(report.inode()) + ", version "
                + report.version() + ", in cluster " + report.cluster());
        for (CopyGroup group : report.groups()) {
            out.println("  " + group.chunks() + (group.chunks() == 1 ? " chunk, " : " chunks, ")
                    + Quantities.describeBytes(group.bytes()) + ": "
                    + (group.nodes().isEmpty()
                            ? "no readable replica"
                            : "on "
                                    + group.nodes().stream()
                                            .map(report::located)
                                            .collect(Collectors.joining(", ")))
                    + (group.missing().isEmpty() ? "" : "; dead: " + String.join(", ", group.missing()))
                    + (group.damaged().isEmpty() ? "" : "; damaged: " + String.join(", ", group.damaged())));
            if (!group.nodes().isEmpty()) {
                out.println("    verified since: " + verified(group));
            }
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
        out.println(verdict(report));
    }

    private static String verified(CopyGroup group) {
        return group.verified().entrySet().stream()
                .map(entry -> entry.getKey() + " "
                        + (entry.getValue().equals(CopyGroup.NOT_YET) ? "not yet" : entry.getValue()))
                .collect(Collectors.joining(", "));
    }

    /** How many hosts or zones may be lost, in a line. */
    public static String verdict(FileCopyReport report) {
        int tolerated = report.toleratedHosts();
        if (tolerated < 0) {
            return "part of the file is unreadable: start the dead nodes, or restore the file from a backup";
        }
        String losses = report.fatalLosses().stream()
                .filter(hosts -> hosts.size() == tolerated + 1)
                .limit(LOSSES_SHOWN)
                .map(hosts -> String.join(" and ", hosts))
                .collect(Collectors.joining("; "));
        return (tolerated == 0 ? "cannot tolerate a host failure" : "survives the loss of any " + hosts(tolerated))
                + (losses.isEmpty() ? "" : "; unreadable if these hosts fail: " + losses)
                + (report.zones().isEmpty() ? "" : "; " + zones(report.fatalZones()));
    }

    private static String zones(List<String> fatal) {
        return fatal.isEmpty()
                ? "survives the loss of any zone"
                : "unreadable if zone " + String.join(" or ", fatal) + " fails";
    }

    private static String hosts(int count) {
        return count == 1 ? "one host" : count + " hosts";
    }
}
