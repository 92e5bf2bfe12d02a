package io.dbfs.cli.storage;

import io.dbfs.admin.check.CheckAdmin.CheckResult;
import io.dbfs.admin.check.Inconsistencies;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs fsck}. */
@Command(
        name = "fsck",
        description = {
            "Checks the consistency of the metadata while the system is running.",
            "Compares the namespace with the file contents and chunks recorded in the clusters, and each mirror"
                    + " with its source, and"
                    + " prints one line for each inconsistency. Nothing is changed without --repair. To verify the"
                    + " data itself, use `dbfs scrub`.",
            "Exits with status 1 if inconsistencies remain."
        },
        footer = "dbfs fsck")
final class FsckCommand extends BaseCommand {
    @Mixin
    private ClusterOptions system;

    @Mixin
    private Output.Document output;

    @Option(
            names = "--repair",
            description = "Delete orphaned file contents, which no directory entry refers to. If you are restoring"
                    + " from a backup, restore the newest one first.")
    private boolean repair;

    @Override
    protected void run() {
        Inconsistencies found = new Inconsistencies();
        output.print(system.admin().checks().check(repair, found, progress()), FsckCommand::print);
        if (found.left() > 0) {
            throw CommandFailure.failed("inconsistencies remaining: " + found.left());
        }
    }

    private static void print(CheckResult result, PrintWriter out) {
        result.inconsistencies()
                .forEach(one -> out.println(
                        Quoting.line(one.path() + ": " + one.problem()) + (one.repaired() ? "; deleted" : "")));
        result.skipped().forEach(out::println);
        out.println("checked " + Quantities.count(result.names(), "name") + " and the contents of "
                + Quantities.count(result.files(), "file") + ": "
                + (result.found() == 0 ? "no inconsistencies" : result.found() + " inconsistent"));
    }
}
