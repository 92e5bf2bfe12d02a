package io.dbfs.host.backup;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Progress;
import io.dbfs.common.config.Schema;
import io.dbfs.common.file.DurableFiles;
import io.dbfs.common.file.FileTrees;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.local.Servers;
import io.dbfs.host.service.UnitUser;
import io.dbfs.raft.backup.BackupDownload;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Creates and restores metadata backups in directories of this host. */
public final class HostBackups {
    private static final List<String> ROLES = List.of("supernode", "node");

    private HostBackups() {}

    /** Writes a backup to a new directory, which appears only when the backup is complete and verified. */
    public static BackupSummary create(Path backup, Supplier<AdminClient> admin, Progress progress) throws IOException {
        Path target = backup.toAbsolutePath().normalize();
        if (Files.exists(target)) {
            throw CommandFailure.usage(backup + ": already exists (expected: the name of a new directory)");
        }
        Path unfinished = createUnfinished(target);
        try {
            try (Progress.Step step = progress.start("records", 0)) {
                BackupDownload.to(
                        unfinished,
                        new CommandBackupSource(admin.get().access().encrypted()),
                        Instant.now(),
                        page -> step.add(page.getRecordsCount()));
            }
            BackupSummary summary = BackupSummary.of(unfinished, progress);
            DurableFiles.sync(unfinished);
            Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.sync(target.resolveSibling("."));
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

    /** Returns the role in a configuration file, and fails unless it is one that has metadata. */
    public static String restorableRole(Path file) {
        String role = Schema.roleOf(file).orElse("none");
        if (!ROLES.contains(role)) {
            throw CommandFailure.usage(file + ": role: " + role + " (expected: supernode or node)");
        }
        return role;
    }

    /** Restores the metadata of a stopped server. Returns false if it will receive the metadata from other servers instead. */
    public static boolean restore(Path backup, Path file, Progress progress) throws IOException {
        String role = restorableRole(file);
        Path data = Servers.data(role, file);
        boolean ofUnit = UnitUser.owns(data);
        boolean restored = Servers.restore(role, file, backup, progress);
        if (ofUnit) {
            UnitUser.give(data);
        }
        return restored;
    }
}
