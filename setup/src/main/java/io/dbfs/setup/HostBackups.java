package io.dbfs.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import io.dbfs.common.Progress;
import io.dbfs.common.text.Quoting;
import io.dbfs.raft.backup.BackupDownload;
import io.dbfs.raft.backup.BackupKey;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.function.Supplier;

/** Creates and restores metadata backups in directories of this host. */
public final class HostBackups {

    private HostBackups() {}

    /** Writes a backup to a new directory, which appears only when the backup is complete and verified. */
    public static BackupSummary create(Path backup, Supplier<AdminClient> admin, Runnable prepare, Progress progress)
            throws IOException {
        Path target = backup.toAbsolutePath().normalize();
        if (Files.exists(target)) {
            throw CommandFailure.usage(backup + ": already exists (expected: the name of a new directory)");
        }
        Path unfinished = createUnfinished(target);
        try {
            prepare.run();
            BackupKey key;
            try (Progress.Step step = progress.start("records", 0)) {
                key = BackupDownload.to(
                        unfinished,
                        new CommandBackupSource(admin.get().access().encrypted()),
                        Instant.now(),
                        page -> step.add(page.getRecordsCount()));
            }
            BackupSummary summary = BackupSummary.of(unfinished, key, progress);
            DurableFiles.sync(unfinished);
            Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.syncWithAncestors(target);
            return summary;
        } finally {
            FileTrees.delete(unfinished);
        }
    }

    private static Path createUnfinished(Path target) throws IOException {
        Path unfinished = target.resolveSibling(target.getFileName() + ".unfinished");
        try {
            return Files.createDirectory(
                    unfinished, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (NoSuchFileException e) {
            String parent = Quoting.name(String.valueOf(target.getParent()));
            throw CommandFailure.failed(parent + ": no such directory; create it with: mkdir -p " + parent);
        } catch (FileAlreadyExistsException e) {
            throw CommandFailure.failed(unfinished
                    + ": already exists; another backup is running or was interrupted; if it was interrupted,"
                    + " delete this directory");
        }
    }
}
