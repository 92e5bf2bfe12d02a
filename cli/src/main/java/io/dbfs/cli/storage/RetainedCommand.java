package io.dbfs.cli.storage;

import io.dbfs.admin.tree.RetainedAdmin;
import io.dbfs.admin.tree.RetainedAdmin.RetainedVersion;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Confirmation;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs retained}. */
@Command(
        name = "retained",
        description = {
            "Recovers file versions that a failover left out.",
            "If one cluster of a mirror pair has data that the serving cluster lacks, it retains these versions"
                    + " until you discard them."
        },
        footer = "dbfs retained list")
final class RetainedCommand extends BaseCommand {
    @Command(
            name = "list",
            description = "Lists the retained versions and the current state of their files.",
            footer = "dbfs retained list")
    void list(@Mixin SystemFlags system, @Mixin Output.Document output) {
        List<RetainedVersion> versions = select(system.admin().retained(), null);
        AlignedTable table = new AlignedTable("ID", "CLUSTER", "SIZE", "MODIFIED", "CURRENT", "PATH");
        versions.forEach(version -> table.row(
                version.id(),
                version.cluster(),
                Quantities.describeBytes(version.bytes()),
                Instant.parse(version.modified()).truncatedTo(ChronoUnit.SECONDS),
                version.current(),
                Quoting.line(version.path())));
        output.print(versions, versions.isEmpty() ? "no files are retained\n" : table);
    }

    @Command(
            name = "save",
            description = {
                "Copies retained versions to a new directory.",
                "A version is saved as newest/PATH if its file has not changed since, and otherwise as"
                        + " other/ID/PATH. The files in the filesystem are not modified."
            },
            footer = "dbfs retained save /var/tmp/retained")
    void save(
            @Mixin SystemFlags system,
            @Parameters(index = "0", paramLabel = "DIRECTORY", description = "The directory to create.") Path directory,
            @Option(names = "--id", paramLabel = "ID", split = ",", description = "Save only these versions.") @Nullable
                    List<String> ids,
            @Mixin Output.Document output)
            throws IOException {
        RetainedAdmin retained = system.admin().retained();
        List<RetainedVersion> versions = select(retained, ids);
        if (Files.exists(directory)) {
            throw CommandFailure.failed(directory + " already exists; name a new directory");
        }
        // The files belong to many users, and their permissions are not copied.
        DurableFiles.createDirectories(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        List<String> failures = retained.save(versions, directory, progress());
        failures.forEach(failure -> err().println(Quoting.line(failure)));
        if (!failures.isEmpty()) {
            throw CommandFailure.failed(
                    failures.size() + " of " + count(versions) + " could not be saved; the others are in " + directory);
        }
        output.println(versions, "saved " + count(versions) + " in " + directory);
    }

    @Command(
            name = "discard",
            description = "Deletes retained versions permanently, after asking for confirmation.",
            footer = "dbfs retained discard")
    void discard(
            @Mixin SystemFlags system,
            @Option(names = "--id", paramLabel = "ID", split = ",", description = "Discard only these versions.")
                    @Nullable
                    List<String> ids,
            @Mixin Confirmation confirmation,
            @Mixin Output.Document output)
            throws IOException {
        RetainedAdmin retained = system.admin().retained();
        List<RetainedVersion> versions = select(retained, ids);
        if (!versions.isEmpty()) {
            confirmation.require(
                    "this permanently deletes " + count(versions) + "; not copied back: "
                            + versions.stream()
                                    .filter(RetainedVersion::isNewest)
                                    .count(),
                    err());
        }
        retained.discard(versions);
        output.println(versions, "discarded " + count(versions));
    }

    private List<RetainedVersion> select(RetainedAdmin retained, @Nullable List<String> ids) {
        retained.caveats().forEach(err()::println);
        List<RetainedVersion> all = retained.list(progress());
        if (ids == null) {
            return all;
        }
        for (String id : ids) {
            if (all.stream().noneMatch(version -> version.id().equals(id))) {
                throw CommandFailure.failed("no retained version has the ID " + id + " (see: dbfs retained list)");
            }
        }
        return all.stream().filter(version -> ids.contains(version.id())).toList();
    }

    private static String count(List<RetainedVersion> versions) {
        return versions.size() + (versions.size() == 1 ? " retained version" : " retained versions");
    }
}
