package io.dbfs.cli.storage;

import io.dbfs.admin.check.Forecast;
import io.dbfs.admin.check.SupernodeLoss;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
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
        if (names.isEmpty() || names.contains("")) {
            throw CommandFailure.usage("--lose: a name is empty (expected: names that are separated by commas)");
        }
        Forecast forecast = system.admin().replicas().forecast(names, progress());
        output.print(forecast.clusters(), (all, out) -> {
            all.forEach(report -> LossText.print(report, out));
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

    private static void print(SupernodeLoss loss, PrintWriter out) {
        if (!loss.lost().isEmpty()) {
            out.println("Supernode without " + String.join(", ", loss.lost()));
            out.println((loss.keepsQuorum() ? "  available: " : "  unavailable: ") + loss.votersLeft() + " of its "
                    + loss.voters() + " voting processes remain");
        }
    }
}
