package io.dbfs.cli.backup;

import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.Catalog;
import io.dbfs.backup.restic.Repository;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetStatus;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs backup contents}. */
@Command(
        name = "contents",
        description = "Lists, verifies, restores and prunes content backups.",
        subcommands = BackupRestoreCommand.class,
        footer = "dbfs backup contents list offsite")
public final class BackupContentsCommand extends BaseCommand {
    /** The numbers of backups in an undamaged repository, as JSON. The component names are the format. */
    private record Verified(long complete, long incomplete) {}

    /** A backup as JSON. The component names are the format. */
    private record Listed(
            String id, String time, String source, long files, long bytes, boolean complete, long unreadable) {
        static Listed of(Catalog.Backup backup) {
            Catalog.Totals totals = backup.totals();
            return new Listed(
                    backup.id(),
                    backup.time().toString(),
                    backup.label().source(),
                    totals.files(),
                    totals.bytes(),
                    totals.isComplete(),
                    totals.unreadable());
        }
    }

    @Command(
            name = "list",
            description = "Lists the content backups in a repository.",
            footer = {
                "dbfs backup contents list offsite",
                "dbfs backup contents list /media/usb/dbfs --password-file password"
            })
    void list(@Mixin SystemFlags system, @Mixin RepositoryChoice choice, @Mixin Output.Document output)
            throws IOException {
        try (Cancellation cancellation = Cancellation.onSignals()) {
            List<Listed> backups = choice.open(system, cancellation).catalog().backups().stream()
                    .map(Listed::of)
                    .toList();
            AlignedTable table = new AlignedTable("ID", "TIME", "SOURCE", "FILES", "CONTENTS", "STATE");
            for (Listed backup : backups) {
                table.row(
                        backup.id(),
                        backup.time(),
                        Quoting.line(backup.source()),
                        backup.files(),
                        Quantities.describeBytes(backup.bytes()),
                        backup.complete() ? "complete" : "incomplete, " + backup.unreadable() + " unreadable");
            }
            output.print(backups, backups.isEmpty() ? "The repository has no content backup yet.\n" : table);
        }
    }

    @Command(
            name = "verify",
            description = {
                "Checks that the content backups in a repository are undamaged.",
                "Reads and decrypts the whole repository. Fails if it has no complete backup."
            },
            footer = "dbfs backup contents verify offsite")
    void verify(@Mixin SystemFlags system, @Mixin RepositoryChoice choice, @Mixin Output.Document output)
            throws IOException {
        try (Cancellation cancellation = Cancellation.onSignals()) {
            Repository repository = choice.open(system, cancellation);
            repository.checkAll();
            List<Catalog.Backup> backups = repository.catalog().backups();
            long complete = backups.stream()
                    .filter(backup -> backup.totals().isComplete())
                    .count();
            if (complete == 0) {
                throw CommandFailure.failed(
                        "the repository is undamaged, but has no complete content backup; create one with: dbfs backup run NAME");
            }
            Verified verified = new Verified(complete, backups.size() - complete);
            output.println(
                    verified,
                    "The repository is undamaged. Content backups: " + verified.complete() + " complete, "
                            + verified.incomplete() + " incomplete.");
        }
    }

    @Command(
            name = "prune",
            description = {
                "Deletes the content backups that a target no longer keeps.",
                "Every successful run does this too. Use this command to free space in a full repository, which also discards the data of unfinished runs."
            },
            footer = "dbfs backup contents prune offsite")
    void prune(
            @Mixin SystemFlags system,
            @Parameters(paramLabel = "NAME", description = BackupTargetCommand.NAME) String name)
            throws IOException {
        BackupTargetStatus status = system.admin().backupTargets().get(name);
        BackupTarget target = status.getTarget();
        String source = Catalog.source(system.admin().statusFromLeader().getSystemId(), name);
        try (Cancellation cancellation = Cancellation.onSignals()) {
            Repository repository =
                    Repository.of(target, system.admin().backupTargets().secrets(name), cancellation);
            repository.open();
            if (status.getDamaged()) {
                repository.checkAll();
            } else {
                repository.checkStructure();
            }
            repository.expire(source, target.getRetention());
            repository.pruneWithoutRepacking();
            repository.prune();
            out().println(name + ": pruned; remaining content backups: "
                    + repository.catalog().backups(source).size());
        }
    }
}
