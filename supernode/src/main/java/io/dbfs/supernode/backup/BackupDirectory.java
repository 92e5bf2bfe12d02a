package io.dbfs.supernode.backup;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.proto.BackupHeader;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.raft.backup.BackupReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one process's scheduled backups, locked while it is open. Not thread-safe.
 *
 * <p>A backup is named {@code SEQUENCE-TIME}. Only the sequence number orders backups, so a wrong clock cannot change which one is
 * deleted next. The time has milliseconds, so that backups of different hosts, which must not be mixed in a restore, have different names.
 *
 * <p>A backup has a temporary name while it is written or deleted, so a crash never leaves a partial one under a backup's name.
 */
final class BackupDirectory implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);
    private static final String UNFINISHED = "unfinished";
    private static final String DELETED = "unfinished-deletion";
    /** An empty file whose modification time says when backups were enabled. */
    private static final String ENABLED = "ENABLED";

    private static final Pattern NAME = Pattern.compile("[0-9]{6,18}-[0-9]{8}T[0-9]{6}\\.[0-9]{3}Z");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final DataDirectory directory;
    private final List<StoredBackup> backups = new ArrayList<>();
    private long lastSequence;

    private BackupDirectory(DataDirectory directory) {
        this.directory = directory;
    }

    /**
     * Opens the directory, creating it if necessary, and removes what a crash has left.
     *
     * @param owner the Raft address of this process
     * @param systemId backups of other systems are ignored, so that a process that lost its data cannot rotate them away
     */
    static BackupDirectory open(Path path, String owner, String systemId) throws IOException {
        BackupDirectory opened = new BackupDirectory(DataDirectory.open(path, "backups", owner));
        try {
            opened.removeUnfinished();
            opened.scan(systemId);
            return opened;
        } catch (IOException | RuntimeException failure) {
            opened.directory.close();
            throw failure;
        }
    }

    private void scan(String systemId) throws IOException {
        try (Stream<Path> entries = Files.list(directory.path())) {
            for (Path path : entries.filter(BackupDirectory::hasBackupName)
                    .sorted(Comparator.comparingLong(BackupDirectory::sequence))
                    .toList()) {
                lastSequence = sequence(path);
                try {
                    describe(path, systemId).ifPresent(backups::add);
                } catch (IOException unreadable) {
                    // It must not take the place of a good backup, and it may be readable again later or by a newer
                    // release.
                    LOG.debug("ignoring the backup {}", path, unreadable);
                }
            }
        }
    }

    private static boolean hasBackupName(Path path) {
        return NAME.matcher(path.getFileName().toString()).matches();
    }

    private static long sequence(Path path) {
        String name = path.getFileName().toString();
        return Long.parseLong(name.substring(0, name.indexOf('-')));
    }

    private static Optional<StoredBackup> describe(Path path, String systemId) throws IOException {
        BackupHeader header = header(path);
        return SystemIdentity.conflict(header.getSystemId(), systemId)
                ? Optional.empty()
                : Optional.of(describe(path, header));
    }

    private static StoredBackup describe(Path path, BackupHeader header) throws IOException {
        long bytes = 0;
        for (String group : header.getGroupsList()) {
            bytes += Files.size(BackupReader.file(path, group));
        }
        return new StoredBackup(path, Instant.ofEpochSecond(0, header.getTimeNanos()), bytes);
    }

    private static BackupHeader header(Path backup) throws IOException {
        return BackupReader.header(backup, GroupNames.SUPERNODE);
    }

    Path path() {
        return directory.path();
    }

    /** Returns the complete backups of this system, oldest first. */
    List<StoredBackup> backups() {
        return List.copyOf(backups);
    }

    /** Returns the time that was passed to the first call for this directory. */
    Instant enabledSince(Instant now) throws IOException {
        Path marker = directory.resolve(ENABLED);
        if (Files.notExists(marker)) {
            Files.setLastModifiedTime(Files.createFile(marker), FileTime.from(now));
            DurableFiles.syncWithAncestors(marker);
        }
        return Files.getLastModifiedTime(marker).toInstant();
    }

    /** Returns an empty directory for the files of a new backup. {@link #close} deletes it unless {@link #commit} was called. */
    Path begin() throws IOException {
        PrivateDirectory.prepareChild(directory.resolve(UNFINISHED));
        return directory.resolve(UNFINISHED);
    }

    /** Verifies the files of the new backup, and makes it the newest one. */
    StoredBackup commit(BackupKey key) throws IOException {
        Path unfinished = directory.resolve(UNFINISHED);
        BackupHeader header = header(unfinished);
        for (String group : header.getGroupsList()) {
            try (BackupReader reader = BackupReader.open(unfinished, group, key, bytes -> {})) {
                reader.forEach((record, value) -> {});
            }
        }
        DurableFiles.sync(unfinished);
        String time = TIME.format(Instant.ofEpochSecond(0, header.getTimeNanos()));
        Path path = directory.resolve(String.format(Locale.ROOT, "%06d-%s", ++lastSequence, time));
        Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(directory.path());
        StoredBackup backup = describe(path, header);
        backups.add(backup);
        return backup;
    }

    /** Deletes the oldest backup, which must not be the only one. */
    void deleteOldest() throws IOException {
        if (backups.size() < 2) {
            throw new IllegalStateException("backups: " + backups.size() + " (expected: at least 2)");
        }
        Path deleted = directory.resolve(DELETED);
        Files.move(backups.get(0).path(), deleted, StandardCopyOption.ATOMIC_MOVE);
        LOG.info("deleting the backup {}", backups.remove(0).path());
        DurableFiles.sync(directory.path());
        FileTrees.delete(deleted);
    }

    private void removeUnfinished() throws IOException {
        FileTrees.delete(directory.resolve(UNFINISHED));
        FileTrees.delete(directory.resolve(DELETED));
    }

    @Override
    public void close() throws IOException {
        try (directory) {
            removeUnfinished();
        }
    }
}
