package io.dbfs.cli.export;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.daemon.export.ExportCalls;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs export remove NAME}. */
@Command(
        name = "remove",
        description = "Removes an export: its mounts are refused from then on. The directory and its files stay.")
final class ExportRemoveCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Parameters(index = "0", paramLabel = "NAME", description = "The export's name.")
    private String name;

    @Override
    public void run() {
        Logs.ofTool(common);
        try (SystemAccess access = SystemAccess.toAuthority(system)) {
            String removed = access.supernode(calls -> new ExportCalls(calls).remove(name));
            spec.commandLine().getOut().println("removed  export " + removed);
        }
    }
}
