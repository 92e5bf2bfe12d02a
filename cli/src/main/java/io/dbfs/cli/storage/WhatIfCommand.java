package io.dbfs.cli.storage;

import io.dbfs.admin.check.Forecast;
import io.dbfs.admin.check.LossReport;
import io.dbfs.admin.check.SupernodeLoss;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.common.config.Quantities;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs whatif --lose NAME}. */
@Command(
        name = "whatif",
        description = {
            "Predicts the effect of losing nodes, hosts, zones or clusters.",
            "Shows which files would be lost, how much data would have to be re-replicated, and whether"
                    + " it would fit on the remaining nodes. Nothing is changed.",
            "Nodes that are unreachable but not declared dead are assumed to return. A warning lists such nodes in the affected"
                    + " clusters; add them to --lose for the worst case.",
            "Exits with status 4 if a file would be lost, or a cluster or the supernode would become unavailable."
        },
        footer = "dbfs whatif --lose host2,host3")
final class WhatIfCommand extends BaseCommand {
    @Mixin
    private ClusterOptions system;

    @Mixin
    private Output.Document output;

    @Option(
            names = "--lose",
            paramLabel = "NAME",
            split = ",",
            required = true,
            description =
                    "The nodes, hosts, zones, clusters or supernode addresses that fail at the same time, separated by commas.")
    private List<String> names;

    @Override
    protected void run() {
        Forecast forecast = system.admin().replicas().forecast(names, progress());
        output.print(forecast.clusters(), (all, out) -> {
            all.forEach(report -> print(report, out));
            print(forecast.supernode(), out);
        });
        if (forecast.isHarmful()) {
            throw CommandFailure.of(
                    ExitCode.DEGRADED,
                    forecast.supernode().keepsQuorum()
                            ? "files would be lost, or a cluster would become unavailable"
                            : "the supernode would lose its quorum, so all files would become unavailable");
        }
    }

    private static void print(LossReport report, PrintWriter out) {
        out.println("Cluster " + report.cluster() + " without " + String.join(", ", report.nodes()));
        out.println(
                report.keepsMajority()
                        ? "  available: the cluster keeps its quorum"
                        : "  unavailable: no file can be read until the cluster has a quorum again");
        LossText.lostFiles(report).forEach(out::println);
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
        out.println("  chunks with one replica left: " + report.lastCopies()
                + (report.lastCopies() == 0 ? "" : " (including encoded chunks without a spare shard)"));
        if (report.bytesToCopy() == 0) {
            out.println("  to re-replicate: nothing");
            return;
        }
        if (!report.enoughNodes()) {
            out.println("  to re-replicate: " + Quantities.describeBytes(report.bytesToCopy())
                    + ", which does not fit: too few nodes would remain for all replicas, so add a node first");
            return;
        }
        out.println("  to re-replicate: " + Quantities.describeBytes(report.bytesToCopy()) + ", "
                + (report.bytesToCopy() <= report.freeBytes() ? "which fits" : "which does not fit")
                + ": the remaining nodes have room for " + Quantities.describeBytes(report.freeBytes()));
    }

    private static void print(SupernodeLoss loss, PrintWriter out) {
        if (!loss.lost().isEmpty()) {
            out.println("Supernode without " + String.join(", ", loss.lost()));
            out.println((loss.keepsQuorum() ? "  available: " : "  unavailable: ") + loss.votersLeft() + " of its "
                    + loss.voters() + " voting processes remain");
        }
    }
}
