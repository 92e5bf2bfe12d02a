package io.dbfs.cli.storage;

import io.dbfs.admin.check.LossReport;
import io.dbfs.common.config.Quantities;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Describes the effect of a failure on a cluster. */
public final class LossText {
    private static final int FILES_SHOWN = 20;

    private LossText() {}

    /** Prints the forecast for one cluster. */
    static void print(LossReport report, PrintWriter out) {
        out.println("Cluster " + report.cluster() + " without " + String.join(", ", report.nodes()));
        boolean keepsMetadata = report.allFiles() == 0;
        if (keepsMetadata) {
            out.println(
                    report.keepsMajority()
                            ? "  available: the cluster keeps its quorum"
                            : "  unavailable: its files cannot be read until it has a quorum again");
        }
        lostFiles(report).forEach(out::println);
        if (!report.unreachableNodes().isEmpty()) {
            out.println(
                    "  warning: this assumes that the nodes that are unreachable now return first; otherwise, add --lose "
                            + String.join(",", report.unreachableNodes()));
        }
        if (report.chunksAlreadyLost() > 0) {
            out.println("  chunks that are already unreadable: " + report.chunksAlreadyLost()
                    + " (see: dbfs status --lost)");
        }
        if (report.mirror() != null && report.isHarmful()) {
            out.println("  its mirror " + report.mirror()
                    + (report.mirrorLagFiles() == 0
                            ? " has replicas of all files"
                            : " lacks the latest changes to " + report.mirrorLagFiles() + " of the files")
                    + (report.supernodeKeepsQuorum()
                            ? " and can take over: dbfs cluster fail " + report.cluster()
                            : " and cannot take over while the supernode has no quorum"));
        }
        if (keepsMetadata) {
            printRepair(report, out);
        }
    }

    private static void printRepair(LossReport report, PrintWriter out) {
        out.println("  chunks with one replica left: " + report.lastCopies()
                + (report.lastCopies() == 0 ? "" : " (including encoded chunks without a spare shard)"));
        if (report.bytesToCopy() == 0) {
            out.println("  to re-replicate: nothing");
            return;
        }
        if (!report.enoughNodes()) {
            out.println(
                    "  to re-replicate: " + Quantities.describeBytes(report.bytesToCopy())
                            + ", which does not fit: too few nodes would remain for all replicas, so add or undrain a node first");
            return;
        }
        out.println("  to re-replicate: " + Quantities.describeBytes(report.bytesToCopy()) + ", "
                + (report.bytesToCopy() <= report.freeBytes() ? "which fits" : "which does not fit")
                + ": the remaining nodes have room for " + Quantities.describeBytes(report.freeBytes()));
    }

    /** Lines that name the first of the lost files. */
    public static List<String> lostFiles(LossReport report) {
        if (report.allFiles() > 0) {
            return List.of("  no replica of the metadata remains: all files of the cluster are lost ("
                    + report.allFiles() + ")");
        }
        if (report.lostFiles().isEmpty()) {
            return List.of("  no file is lost");
        }
        List<String> lines = new ArrayList<>();
        lines.add("  files lost: " + (report.moreFiles() ? "more than " : "")
                + report.lostFiles().size());
        report.lostFiles().stream().limit(FILES_SHOWN).forEach(file -> lines.add("    " + file));
        if (report.lostFiles().size() > FILES_SHOWN) {
            lines.add("    ... (for the full list: dbfs whatif --json)");
        }
        return List.copyOf(lines);
    }
}
