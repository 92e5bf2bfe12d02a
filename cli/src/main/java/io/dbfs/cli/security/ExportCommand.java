package io.dbfs.cli.security;

import io.dbfs.admin.security.ExportAdmin.ExportRow;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.proto.CreateExportRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs export}. */
@Command(
        name = "export",
        description = "Manages exports, which restrict mounts to a directory.",
        footer = "dbfs export create projects --path /projects",
        synopsisSubcommandLabel = "COMMAND")
final class ExportCommand extends BaseCommand {
    @Command(
            name = "create",
            description = {
                "Creates an export, which restricts mounts to a directory.",
                "To let a host mount the export, create a join token with `dbfs token create --role mount"
                        + " --export NAME`."
            },
            footer = {
                "dbfs export create projects --path /projects",
                "dbfs export create datasets --path /datasets --ro --from 10.0.0.0/8"
            })
    void create(
            @Mixin SystemOptions system,
            @Mixin ExportOptions options,
            @Parameters(index = "0", paramLabel = "NAME", description = "The name of the export.") String name) {
        CreateExportRequest request = options.request(name);
        system.admin().exports().create(request);
        out().println("created  export " + name + " of " + options.path()
                + " (next: dbfs token create --role mount --export " + name + ")");
    }

    @Command(
            name = "list",
            description = "Lists exports with their directories and access rules.",
            footer = "dbfs export list")
    void list(@Mixin SystemOptions system, @Mixin Output.Document output) {
        List<ExportRow> exports = system.admin().exports().list();
        output.print(exports, table(exports));
    }

    private static AlignedTable table(List<ExportRow> exports) {
        AlignedTable table = new AlignedTable("EXPORT", "DIRECTORY", "ACCESS", "SQUASH", "FROM");
        for (ExportRow export : exports) {
            String access = export.readOnly() ? "read" : export.noDelete() ? "write, no delete" : "write";
            table.row(
                    export.name(),
                    export.path().isEmpty() ? "(removed)" : NameOutput.shown(export.path()),
                    access,
                    export.squash().equals("none") ? "none" : export.squash() + " to " + export.anonymous(),
                    export.from().isEmpty() ? "everywhere" : String.join(",", export.from()));
        }
        return table;
    }

    @Command(
            name = "remove",
            description = {
                "Removes an export.",
                "Mounts of the export lose access. The directory and its files are kept."
            },
            footer = "dbfs export remove projects")
    void remove(
            @Mixin SystemOptions system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The name of the export.") String name) {
        system.admin().exports().remove(name);
        out().println("removed  export " + name);
    }
}
