package io.dbfs.cli.backup;

import io.dbfs.cli.local.Servers;
import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.UnitUser;
import io.dbfs.common.config.Schema;
import io.dbfs.daemon.process.CommandFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs backup restore BACKUP FILE...}. */
@Command(
        name = "restore",
        description = {
            "Restores the metadata of stopped servers on this host.",
            "Use this command when the whole supernode or a whole cluster has lost its metadata."
                    + " Existing chunks are kept and reused.",
            "Run it with the same backup on every host before you start any of the affected servers."
                    + " Their names and addresses must not have changed."
        },
        footer = "dbfs backup restore /backup/monday /etc/dbfs/supernode.yaml /etc/dbfs/disk1.yaml")
public final class BackupRestoreCommand implements Callable<Integer> {
    private static final List<String> ROLES = List.of("supernode", "node");

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Parameters(
            index = "0",
            paramLabel = "BACKUP",
            description = "A scheduled backup, or a directory written by `dbfs backup create`.")
    private Path backup;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "FILE",
            description = "The configuration file of a supernode or node, such as /etc/dbfs/disk1.yaml.")
    private List<Path> files;

    @Override
    public Integer call() throws IOException {
        Logs.ofTool(common);
        for (Path file : files) {
            String role = Schema.roleOf(file).orElse("none");
            if (!ROLES.contains(role)) {
                throw CommandFailure.usage(file + ": role: " + role + " (expected: supernode or node)");
            }
        }
        for (Path file : files) {
            String role = Schema.roleOf(file).orElseThrow();
            Path data = Servers.data(role, file);
            boolean ofUnit = UnitUser.owns(data);
            boolean restored =
                    Servers.restore(role, file, backup, spec.commandLine().getErr());
            if (ofUnit) {
                UnitUser.give(data);
            }
            spec.commandLine()
                    .getOut()
                    .println(file + ": "
                            + (restored
                                    ? "metadata restored"
                                    : "will receive its metadata from the other servers when it starts"));
        }
        return 0;
    }
}
