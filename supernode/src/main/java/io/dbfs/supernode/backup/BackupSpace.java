package io.dbfs.supernode.backup;

import io.dbfs.common.config.Quantities;
import io.dbfs.support.host.DiskSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Limits the disk space of backups, both in total and by what must stay free for the Raft log and the state. */
final class BackupSpace {
    private static final int DEFAULT_LIMIT_PERCENT = 20;
    /** Kept free in addition to the reserve, because the supernode refuses new files as soon as it reaches that. */
    private static final int HEADROOM_PERCENT = 10;

    private static final long HEADROOM_BYTES_MAX = 4L << 30;

    private final Optional<Long> limitBytes;
    private final long reserveBytes;
    private final Disk disk;

    /** Measures the filesystem of a directory. */
    @FunctionalInterface
    interface Disk {
        DiskSpace measure(Path directory) throws IOException;
    }

    BackupSpace(Optional<Long> limitBytes, long reserveBytes, Disk disk) {
        this.limitBytes = limitBytes;
        this.reserveBytes = reserveBytes;
        this.disk = disk;
    }

    /**
     * Makes room for the next page of a new backup by deleting the oldest backups, but never the newest one. Nothing is deleted if the new
     * backup, at the size of the newest one, would not fit anyway.
     *
     * @param writtenBytes size of the new backup so far
     * @throws IOException if there is no room
     */
    void makeRoom(BackupDirectory directory, long writtenBytes, long pageBytes) throws IOException {
        List<StoredBackup> backups = directory.backups();
        DiskSpace space = disk.measure(directory.path());
        long storedBytes = backups.stream().mapToLong(StoredBackup::bytes).sum();
        long limit = limitBytes.orElse(space.totalBytes() / 100 * DEFAULT_LIMIT_PERCENT);
        long floor = reserveBytes + Math.min(space.totalBytes() / 100 * HEADROOM_PERCENT, HEADROOM_BYTES_MAX);
        long overLimit = storedBytes + writtenBytes + pageBytes - limit;
        long belowFloor = floor + pageBytes - space.usableBytes();
        long missing = Math.max(overLimit, belowFloor);
        if (missing <= 0) {
            return;
        }
        long newestBytes =
                backups.isEmpty() ? 0 : backups.get(backups.size() - 1).bytes();
        long expectedBytes = Math.max(0, newestBytes - writtenBytes - pageBytes);
        if (missing + expectedBytes > storedBytes - newestBytes) {
            throw new IOException(
                    overLimit >= belowFloor
                            ? "the new backup and the previous one need more than " + Quantities.describeBytes(limit)
                                    + "; raise `backup_space`"
                            : "the backup would leave less than " + Quantities.describeBytes(floor) + " free in "
                                    + directory.path() + "; free some space, or set `backup_directory`");
        }
        for (int i = 0; missing > 0; i++) {
            directory.deleteOldest();
            missing -= backups.get(i).bytes();
        }
    }
}
