package io.dbfs.cli.backup;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs backup verify BACKUP}. */
@Command(
        name = "verify",
        description = {
            "Checks that a backup is complete and undamaged.",
            "Reads the whole backup, and shows when it was created and what it contains."
        },
        footer = "dbfs backup verify /backup/monday")
public final class BackupVerifyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Parameters(
            paramLabel = "BACKUP",
            description = "A scheduled backup, or a directory written by `dbfs backup create`.")
    private Path backup;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        Logs.ofTool(common);
        BackupSummary summary = BackupSummary.of(backup, spec.commandLine().getErr());
        spec.commandLine().getOut().println(json ? summary.json() : backup + ": " + summary.text());
        return 0;
    }
}
