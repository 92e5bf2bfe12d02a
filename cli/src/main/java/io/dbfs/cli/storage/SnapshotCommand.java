package io.dbfs.cli.storage;

import io.dbfs.admin.tree.SnapshotAdmin;
import io.dbfs.admin.tree.SnapshotViews;
import io.dbfs.admin.tree.SnapshotViews.Created;
import io.dbfs.admin.tree.SnapshotViews.Deleted;
import io.dbfs.admin.tree.SnapshotViews.Listed;
import io.dbfs.admin.tree.SnapshotViews.Listing;
import io.dbfs.admin.tree.SnapshotViews.Rule;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SnapshotTime;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.cli.files.SnapshotRestoreCommand;
import io.dbfs.common.text.Quoting;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs snapshot}. */
@Command(
        name = "snapshot",
        description = {
            "Creates, lists, compares, restores and deletes snapshots.",
            "A snapshot is the whole filesystem at one instant. Every directory shows its snapshots in the unlisted, read-only directory .snapshots.",
            "Wherever a snapshot is read, a time such as @14:02 or @2026-12-25T14:02 selects the last one that was taken up to then."
        },
        footer = {"dbfs snapshot create before-upgrade", "dbfs snapshot list"},
        subcommands = {SnapshotDiffCommand.class, SnapshotRestoreCommand.class, SnapshotScheduleCommand.class})
final class SnapshotCommand extends BaseCommand {
    @Command(
            name = "create",
            description = {
                "Takes a snapshot of the whole filesystem.",
                "It includes everything that was closed or synced before, and takes the same time for any number of files. All clusters must be available."
            },
            footer = "dbfs snapshot create before-upgrade")
    void create(
            @Mixin SystemFlags system,
            @Mixin Output.Document output,
            @Parameters(
                            index = "0",
                            arity = "0..1",
                            paramLabel = "NAME",
                            description =
                                    "Letters, digits and _ . : + -, beginning with a letter, a digit or _ (default: snap- and the time).")
                    @Nullable
                    String name) {
        Created created = system.admin().snapshots().create(Optional.ofNullable(name));
        output.println(created, "created snapshot " + created.name());
        warnOfUnflushed(created, err());
    }

    static void warnOfUnflushed(Created created, PrintWriter err) {
        if (!created.unflushedMounts().isEmpty()) {
            err.println(Quoting.line("warning: snapshot " + created.name()
                    + " may lack the latest changes of these mounts, which did not respond: "
                    + String.join(", ", created.unflushedMounts())));
        }
    }

    @Command(
            name = "list",
            description = "Lists the snapshots, their schedule, and the space that only they hold.",
            footer = "dbfs snapshot list")
    void list(@Mixin SystemOptions system, @Mixin Output.Document output) {
        output.print(system.admin().snapshots().list(), SnapshotCommand::print);
    }

    private static void print(Listing listing, PrintWriter out) {
        if (listing.snapshots().isEmpty()) {
            out.println("There are no snapshots. To take one, run: dbfs snapshot create");
        } else {
            AlignedTable table = new AlignedTable("NAME", "TIME", "KIND", "EXPIRES");
            for (Listed snapshot : listing.snapshots()) {
                String expires = snapshot.expires();
                table.row(
                        snapshot.name(),
                        local(snapshot.time()),
                        snapshot.kind(),
                        expires == null ? "-" : local(expires));
            }
            out.print(table);
            out.println("Held only by snapshots: " + listing.held().describe());
        }
        out.println("Schedule: " + Rule.describe(listing.schedule()));
    }

    private static String local(String time) {
        return SnapshotTime.of(Instant.parse(time));
    }

    @Command(
            name = "delete",
            description = {
                "Deletes snapshots.",
                "The space that only they hold is freed in the background. If a name is unknown, nothing is deleted."
            },
            footer = {"dbfs snapshot delete before-upgrade", "dbfs snapshot delete monday tuesday --dry-run"})
    void delete(
            @Mixin SystemFlags system,
            @Mixin Output.Document output,
            @Parameters(arity = "1..*", paramLabel = "NAME", description = "The snapshots to delete.")
                    List<String> names,
            @Option(names = "--dry-run", description = "Only show how much space the deletion would free.")
                    boolean dryRun) {
        SnapshotAdmin snapshots = system.admin().snapshots();
        Deleted deleted = dryRun ? snapshots.estimateDeletion(names, progress()) : snapshots.delete(names);
        String what = deleted.snapshots().size() == 1
                ? "snapshot " + deleted.snapshots().get(0)
                : deleted.snapshots().size() + " snapshots";
        SnapshotViews.Space freed = deleted.freed();
        output.println(
                deleted, freed == null ? "deleted " + what : "deleting " + what + " would free " + freed.describe());
    }
}
