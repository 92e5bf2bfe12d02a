package io.dbfs.cli.storage;

import io.dbfs.admin.check.CheckAdmin.GarbageReport;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.common.config.Quantities;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs gc}. */
@Command(
        name = "gc",
        description = {
            "Shows deleted data that still uses space, and starts garbage collection.",
            "Garbage collection runs automatically. Use this command to reclaim space sooner. It also compacts partly"
                    + " overwritten chunks and packs small files without waiting for them to stop changing."
        },
        footer = "dbfs gc --dry-run")
final class GcCommand extends BaseCommand {
    @Mixin
    private ClusterOptions system;

    @Mixin
    private Output.Document output;

    @Option(names = "--dry-run", description = "Only show what is waiting to be deleted.")
    private boolean dryRun;

    @Override
    protected void run() {
        output.print(system.admin().checks().collectGarbage(dryRun), GcCommand::print);
    }

    private static void print(GarbageReport report, PrintWriter out) {
        out.println("deleted files that are still open: " + report.heldFiles());
        report.holders()
                .forEach(holder -> out.println(
                        "  " + holder.host() + ":" + holder.mountPoint() + " holds up to " + holder.files()));
        out.println("deleted files whose data has not been released yet: " + report.waitingFiles());
        for (GarbageReport.Cluster cluster : report.clusters()) {
            out.println(
                    "cluster " + cluster.name() + ": " + Quantities.count(cluster.files(), "file") + " being released, "
                            + Quantities.count(cluster.copies(), "chunk replica") + " to be deleted, "
                            + Quantities.describeBytes(cluster.unreferencedBytes()) + " of unreferenced data on disk"
                            + (cluster.snapshotBytes() == 0
                                    ? ""
                                    : ", " + Quantities.describeBytes(cluster.snapshotBytes()) + " held by snapshots")
                            + (cluster.searching() ? "; garbage collection started" : ""));
        }
    }
}
