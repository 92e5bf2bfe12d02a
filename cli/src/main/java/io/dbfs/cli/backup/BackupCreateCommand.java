package io.dbfs.cli.backup;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.progress.ItemProgress;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.common.file.DurableFiles;
import io.dbfs.common.file.FileTrees;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.raft.backup.BackupDownload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs backup create BACKUP}. */
@Command(
        name = "create",
        description = {
            "Backs up all metadata of a running system.",
            "Writes the backup to a new directory and verifies it. For every file in the backed-up"
                    + " namespace, the backup records the location of its data as of the same time or slightly later.",
            "Keep the backup secret: it contains token hashes and encrypted keys."
        },
        footer = "dbfs backup create /backup/monday")
public final class BackupCreateCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Parameters(index = "0", paramLabel = "BACKUP", description = "The directory to create.")
    private Path backup;

    @Override
    public Integer call() throws IOException {
        Logs.ofTool(common);
        Path target = backup.toAbsolutePath().normalize();
        if (Files.exists(target)) {
            throw CommandFailure.usage(backup + ": already exists (expected: the name of a new directory)");
        }
        Path unfinished = createUnfinished(target);
        PrintWriter err = spec.commandLine().getErr();
        BackupSummary summary;
        try (SystemAccess access = SystemAccess.toAuthority(system)) {
            try (ItemProgress progress = ItemProgress.start("records", 0, err)) {
                BackupDownload.to(
                        unfinished,
                        new CommandBackupSource(access),
                        Instant.now(),
                        page -> progress.add(page.getRecordsCount()));
            }
            summary = BackupSummary.of(unfinished, err);
            DurableFiles.sync(unfinished);
            Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(target.resolveSibling("."));
        } finally {
            FileTrees.delete(unfinished);
        }
        spec.commandLine().getOut().println(backup + ": " + summary.text());
        return 0;
    }

    private static Path createUnfinished(Path target) throws IOException {
        Path unfinished = target.resolveSibling(target.getFileName() + ".unfinished");
        try {
            return Files.createDirectory(
                    unfinished, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException e) {
            throw CommandFailure.failed(unfinished
                    + ": already exists; another backup is running or was interrupted; if it was interrupted,"
                    + " delete this directory");
        }
    }
}
