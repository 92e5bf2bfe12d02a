package io.dbfs.cli.backup;

import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.Catalog;
import io.dbfs.backup.restic.Repository;
import io.dbfs.backup.restore.RestoreJob;
import io.dbfs.backup.restore.RestorePaths;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.cli.log.Logs;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs backup contents restore}. */
@Command(
        name = "restore",
        description = {
            "Restores files and settings from a content backup.",
            "The destination must be a new path or an empty directory of a running system; nothing is overwritten. Without --path and --to, the command restores the whole system, including its users."
        },
        footer = {
            "dbfs backup contents restore sftp:backup@vault:/srv/dbfs --password-file password",
            "dbfs backup contents restore offsite --path /projects/plan.txt --to /projects/plan.old"
        })
final class BackupRestoreCommand extends BaseCommand {
    @Mixin
    private SystemFlags system;

    @Mixin
    private RepositoryChoice choice;

    @Mixin
    private Output.Document output;

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description = "The backup to restore. Default: the newest complete one.")
    private @Nullable String id;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            converter = PathArgument.class,
            description = "Restore only this file or directory. " + PathArgument.DESCRIPTION)
    private String path = "/";

    @Option(
            names = "--to",
            paramLabel = "PATH",
            converter = PathArgument.class,
            description = "The new path in DBFS. Default: the original one.")
    private @Nullable String destination;

    @Option(
            names = "--settings-only",
            description = "Restore no files, only the quotas, exports, users and the snapshot schedule.")
    private boolean settingsOnly;

    @Option(
            names = "--ignore-errors",
            description =
                    "Finish the restore even if some files are damaged in the repository. They are named, and may have wrong contents.")
    private boolean ignoresErrors;

    @Override
    protected void run() throws IOException {
        Logs.ofPrivateMount(verbose());
        RestorePaths paths = new RestorePaths(path, Objects.requireNonNullElse(destination, path));
        system.admin().backupTargets().requireAdministrator();
        RestoreJob.Restored restored;
        try (Cancellation cancellation = Cancellation.onSignals()) {
            Repository repository = choice.open(system, cancellation);
            Catalog catalog = repository.catalog();
            // A new system may already have backed up its own empty tree to this target.
            Optional<String> preferred = paths.isWholeSystem() ? Optional.empty() : choice.source(system);
            Catalog.Backup backup = id == null || id.equals("latest") ? newest(catalog, preferred) : catalog.find(id);
            RestoreJob job =
                    new RestoreJob(system.admin(), repository, backup, paths, cancellation, progress(), this::warn);
            if (ignoresErrors) {
                job.ignoreErrors();
            }
            restored = settingsOnly ? job.runForSettings() : job.run(system.supernodes());
        }
        output.print(restored, (_, out) -> {
            out.println("restored " + (settingsOnly ? "the settings of " : "") + Quoting.name(restored.path())
                    + " from content backup " + restored.id() + " of " + restored.time());
            out.println("files: " + restored.files() + ", size: " + Quantities.describeBytes(restored.bytes())
                    + (restored.skippedSettings() == 0
                            ? ""
                            : ", settings not restored: " + restored.skippedSettings()));
            if (paths.isWholeSystem()) {
                out.println(
                        "A backup has no secrets. Create the tokens, S3 keys and backup targets of this system again.");
            }
        });
        if (restored.missing() > 0) {
            throw CommandFailure.failed(
                    "the paths that are listed above are missing or damaged; restore them from another backup with --backup and --path");
        }
    }

    private Catalog.Backup newest(Catalog catalog, Optional<String> source) {
        Catalog.Backup complete = catalog.newest(source);
        catalog.backups(complete.label().source()).stream()
                .reduce((older, newer) -> newer)
                .filter(last -> !last.equals(complete))
                .ifPresent(last -> warn("the backup of " + last.time()
                        + " is newer, but incomplete; to restore that one, use --backup " + last.id()));
        return complete;
    }

    private void warn(String line) {
        err().println("warning: " + Quoting.line(line));
    }
}
