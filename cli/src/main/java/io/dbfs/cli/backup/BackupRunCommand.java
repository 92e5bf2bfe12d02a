package io.dbfs.cli.backup;

import io.dbfs.admin.connection.Addresses;
import io.dbfs.admin.json.JsonText;
import io.dbfs.backup.WorkDirectory;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.save.BackupRunner;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.cli.log.Logs;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.config.Schema;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.CommandError;
import io.dbfs.host.HostSettings;
import io.dbfs.proto.BackupTargetStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs backup run}. */
@Command(
        name = "run",
        description = {
            "Creates a content backup now.",
            "Takes a snapshot, and saves its new and changed files and the settings to a target. Then it checks a part of the repository, and deletes the backups that the target no longer keeps."
        },
        footer = {"dbfs backup run offsite", "dbfs backup run offsite --compare"})
public final class BackupRunCommand extends BaseCommand {
    @Mixin
    private TimerSystem system;

    @Mixin
    private Output.Lines output;

    @Parameters(paramLabel = "NAME", arity = "0..1", description = BackupTargetCommand.NAME)
    private @Nullable String name;

    @Option(
            names = "--if-due",
            description =
                    "Back up only if the schedule says so. Without NAME, this applies to all targets. The timer `dbfs-backup.timer` runs this every 5 minutes.")
    private boolean ifDue;

    @Option(
            names = "--compare",
            description = "Also compare the backup with its snapshot. This reads all files and the whole repository.")
    private boolean compares;

    @Override
    protected void run() throws IOException {
        Logs.ofPrivateMount(verbose());
        if (name == null && !ifDue) {
            throw invalid("the name of a target is missing");
        }
        BackupRunner runner = new BackupRunner(
                system.admin(),
                system.supernodes(),
                progress(),
                line -> err().println("warning: " + Quoting.line(line)));
        BackupRunner.Verification verification =
                compares ? BackupRunner.Verification.COMPARE : BackupRunner.Verification.ROUTINE;
        if (name != null) {
            (ifDue ? runner.runIfDue(name, verification) : Optional.of(runner.run(name, verification)))
                    .ifPresent(this::print);
            return;
        }
        WorkDirectory.removeAbandoned();
        for (BackupTargetStatus status : system.admin().backupTargets().list()) {
            String target = status.getTarget().getName();
            try {
                runner.runIfDue(target, verification).ifPresent(this::print);
            } catch (IOException | RuntimeException failure) {
                CommandError error = CommandError.about(failure);
                if (!error.expected() || Cancellation.wasSignalled()) {
                    throw failure;
                }
                err().println("dbfs: " + target + ": " + error.line());
                exitWith(error.exitCode());
            }
        }
    }

    private void print(BackupRunner.Saved saved) {
        output.println(
                JsonText.tree(saved),
                saved.target() + ": saved content backup " + saved.id() + " of " + saved.time()
                        + (compares ? ", identical to its snapshot" : "") + "\nfiles: " + saved.files() + " ("
                        + saved.filesRead() + " read), size: " + Quantities.describeBytes(saved.bytes()) + " ("
                        + Quantities.describeBytes(saved.bytesAdded()) + " new)");
    }

    /** A host that was set up manually has no client.yaml, so the timer names the file of its supernode process. */
    private static final class TimerSystem extends SystemFlags {
        @Option(names = "--supernode-file", hidden = true, paramLabel = "FILE")
        private @Nullable Path file;

        @Override
        protected List<String> defaultSupernodes() {
            return file == null || !HostSettings.current().supernodes().isEmpty()
                    ? super.defaultSupernodes()
                    : Addresses.parse(file + ": address", Schema.textsOf(file).getOrDefault("address", ""));
        }
    }
}
