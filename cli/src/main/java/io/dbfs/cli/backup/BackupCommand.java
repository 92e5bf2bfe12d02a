package io.dbfs.cli.backup;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code dbfs backup}. */
@Command(
        name = "backup",
        description = {
            "Creates, lists, verifies and restores metadata backups.",
            "A backup contains the namespace and the locations of file data. It does not contain the"
                    + " file data itself."
        },
        footer = "dbfs backup create /backup/monday",
        subcommands = {
            BackupCreateCommand.class,
            BackupListCommand.class,
            BackupVerifyCommand.class,
            BackupRestoreCommand.class
        })
public final class BackupCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Override
    public void run() {
        Logs.ofTool(common);
        throw new ParameterException(spec.commandLine(), "a command is missing: create, list, verify or restore");
    }
}
