package io.dbfs.cli.files;

import io.dbfs.admin.tree.UsageRow;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.config.Quantities;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs du}. */
@Command(
        name = "du",
        description = {
            "Shows the space used by a directory and its subdirectories.",
            "The supernode keeps these totals, so the answer is immediate and no mount is required. A file with several hard links is counted once, in the directory of one of its names."
        },
        footer = "dbfs du /projects --depth 2")
final class DuCommand extends BaseCommand {
    @Mixin
    private SystemOptions system;

    @Mixin
    private Output.Document output;

    @Parameters(
            index = "0",
            paramLabel = "PATH",
            converter = PathArgument.class,
            description = PathArgument.DESCRIPTION)
    private String path;

    @Option(
            names = "--depth",
            paramLabel = "N",
            defaultValue = "1",
            description = "The number of directory levels to list (default: ${DEFAULT-VALUE}).")
    private int depth;

    @Option(
            names = "--scan",
            description =
                    "Traverse the tree instead. Without this option, a file with several hard links counts under only one of its names, which may be outside PATH.")
    private boolean scan;

    @Mixin
    private NameOutput names;

    @Override
    protected void run() {
        if (depth < 0) {
            throw ArgumentChecks.invalid("--depth", depth, "at least 0");
        }
        List<UsageRow> rows = system.admin().usage(path, depth, scan, progress());
        output.print(rows, (_, out) -> out.print(names.isNullTerminated() ? entries(rows) : table(rows)));
    }

    /** Returns the size in bytes, a tab and the path of each row, as {@code du -0b} does. */
    private String entries(List<UsageRow> rows) {
        return rows.stream()
                .map(row -> names.entry(row.bytes() + "\t" + row.path()))
                .collect(Collectors.joining());
    }

    private static AlignedTable table(List<UsageRow> rows) {
        AlignedTable table = new AlignedTable("SIZE", "ALLOCATED", "FILES", "DIRECTORIES", "PATH");
        rows.forEach(row -> table.row(
                Quantities.describeBytes(row.bytes()),
                Quantities.describeBytes(row.allocatedBytes()),
                row.files() + row.others(),
                row.directories(),
                NameOutput.shown(row.path())));
        return table;
    }
}
