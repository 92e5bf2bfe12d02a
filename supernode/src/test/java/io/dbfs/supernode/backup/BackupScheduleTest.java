package io.dbfs.supernode.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import io.dbfs.raft.GroupNames;
import io.dbfs.raft.backup.BackupKey;
import io.dbfs.raft.backup.BackupReader;
import io.dbfs.raft.backup.BackupWriter;
import io.dbfs.support.host.DiskSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schedule, the retention and the space limits, on a real directory with a simulated clock and disk size. */
final class BackupScheduleTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration START_DELAY = Duration.ofMinutes(2);
    private static final int KEEP = 3;
    private static final int PAGE_BYTES = 10_000;
    private static final long DISK_BYTES = 1_000_000;
    private static final long RESERVE_BYTES = 50_000;
    /** The reserve and 10 % of the disk. */
    private static final long FLOOR_BYTES = 150_000;

    private Path path;
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private long nanos;
    private String owner = "a:7401";
    private String system = "first";
    private int pages = 1;
    private long otherBytes;
    private boolean clusterDown;
    private boolean finishesFiles = true;
    private BackupSchedule schedule;

    @BeforeEach
    void start(@TempDir Path temporary) {
        path = temporary.resolve("backups");
        restart();
    }

    private void restart() {
        schedule = new BackupSchedule(
                new BackupPolicy(path, DAY, KEEP, Optional.empty()),
                () -> BackupDirectory.open(path, owner, system),
                this::create,
                new TimeSource(() -> now, () -> nanos),
                START_DELAY);
        schedule.run();
    }

    private StoredBackup create(BackupDirectory directory, Instant time) throws IOException {
        BackupSpace space =
                new BackupSpace(Optional.empty(), RESERVE_BYTES, _ -> new DiskSpace(DISK_BYTES, freeBytes()));
        BackupHeader header = BackupHeader.newBuilder()
                .setGroup(GroupNames.SUPERNODE)
                .addGroups(GroupNames.SUPERNODE)
                .setSystemId(system)
                .setTimeNanos(TimeSource.epochNanos(() -> time))
                .build();
        StateRecords page = StateRecords.newBuilder()
                .addRecords(StateRecord.newBuilder().setValue(ByteString.copyFrom(new byte[PAGE_BYTES])))
                .build();
        try (BackupWriter writer = BackupWriter.create(directory.begin(), header)) {
            if (clusterDown) {
                throw new FsException(Errno.EAGAIN, "cluster main has no leader");
            }
            for (long i = 0; i < pages; i++) {
                space.makeRoom(directory, i * PAGE_BYTES, PAGE_BYTES);
                writer.add(page);
            }
            if (finishesFiles) {
                writer.finish();
            }
        }
        return directory.commit(BackupKey.NONE);
    }

    private long freeBytes() throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            return DISK_BYTES
                    - otherBytes
                    - files.filter(Files::isRegularFile)
                            .mapToLong(file -> file.toFile().length())
                            .sum();
        }
    }

    private Duration runAfter(Duration time) {
        now = now.plus(time);
        nanos += time.toNanos();
        return schedule.run();
    }

    private void runDays(int count) {
        for (int i = 0; i < count; i++) {
            runAfter(DAY);
        }
    }

    /** Returns the sequence numbers of the backups on disk, and fails if anything unfinished is there. */
    private List<Integer> stored() throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(Files::isDirectory)
                    .map(entry -> Integer.valueOf(entry.getFileName().toString().split("-", 2)[0]))
                    .sorted()
                    .toList();
        }
    }

    private Path backup(int index) {
        return Path.of(schedule.status().getBackups(index).getPath());
    }

    private void assertFailsWith(String text) {
        String failure = schedule.status().getFailure();
        assertTrue(failure.contains(text), failure);
    }

    @Test
    void theFirstBackupComesAfterAnHourAndThenOnePerInterval() throws IOException {
        runAfter(HOUR.minusSeconds(1));
        assertEquals(List.of(), stored());
        runAfter(Duration.ofSeconds(1));
        runAfter(DAY.minusSeconds(1));
        assertEquals(List.of(1), stored());
        assertEquals(path.resolve("000001-20300101T010000.000Z"), backup(0));
        runDays(4);
        assertEquals(List.of(3, 4, 5), stored());
        for (Path directory : List.of(path, backup(0))) {
            assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)));
        }
    }

    @Test
    void frequentRestartsNeitherPreventNorAddBackups() throws IOException {
        for (int i = 0; i < 3; i++) {
            restart();
            runAfter(Duration.ofMinutes(20));
        }
        assertEquals(List.of(1), stored());
        for (int i = 0; i < 5; i++) {
            restart();
            runAfter(Duration.ofHours(6));
        }
        assertEquals(List.of(1, 2), stored());
    }

    @Test
    void aSystemThatWasOffForAYearKeepsItsBackupsAndAddsOne() throws IOException {
        runDays(2);
        now = now.plus(YEAR);
        restart();
        assertEquals(YEAR.toMillis(), schedule.status().getAgeMillis());
        runAfter(START_DELAY);
        runAfter(HOUR);
        assertEquals(List.of(1, 2, 3), stored());
    }

    @Test
    void aClockJumpInEitherDirectionCostsOneBackupAndKeepsTheOrder() throws IOException {
        runDays(3);
        now = now.plus(YEAR);
        runAfter(HOUR);
        runAfter(HOUR);
        assertEquals(List.of(2, 3, 4), stored());
        now = now.minus(YEAR.multipliedBy(2));
        runAfter(HOUR);
        runAfter(HOUR);
        assertEquals(List.of(3, 4, 5), stored());
        runDays(2);
        assertEquals(List.of(5, 6, 7), stored());
    }

    @Test
    void failuresAreRetriedWithBackoffAndDeleteNothing() throws IOException {
        runDays(3);
        clusterDown = true;
        List<Long> delays =
                Stream.generate(() -> runAfter(DAY).toMinutes()).limit(8).toList();
        assertEquals(List.of(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L), delays);
        assertEquals(List.of(1, 2, 3), stored());
        assertFailsWith("cluster main has no leader");
        clusterDown = false;
        runAfter(HOUR);
        assertEquals(List.of(2, 3, 4), stored());
        assertEquals("", schedule.status().getFailure());
    }

    @Test
    void aBackupThatFailsVerificationReplacesNothing() throws IOException {
        runDays(3);
        finishesFiles = false;
        runDays(1);
        assertEquals(List.of(1, 2, 3), stored());
        assertFailsWith("truncated");
    }

    @Test
    void whatACrashLeavesIsRemoved() throws IOException {
        for (String name : List.of("unfinished", "unfinished-deletion")) {
            Files.writeString(
                    BackupReader.file(Files.createDirectory(path.resolve(name)), GroupNames.SUPERNODE), "DBFS");
        }
        restart();
        assertEquals(List.of(), stored());
        runDays(1);
        assertEquals(List.of(1), stored());
    }

    @Test
    void anUnreadableBackupDoesNotCountAsAGoodOne() throws IOException {
        runDays(3);
        Files.delete(BackupReader.file(backup(2), GroupNames.SUPERNODE));
        runAfter(HOUR);
        assertEquals(List.of(1, 2, 3, 4), stored());
        assertEquals(KEEP, schedule.status().getBackupsCount());
    }

    @Test
    void aNewSystemDoesNotRotateAwayTheBackupsOfTheLostOne() throws IOException {
        runDays(2);
        system = "second";
        restart();
        runDays(4);
        assertEquals(List.of(1, 2, 4, 5, 6), stored());
    }

    @Test
    void theDirectoryOfAnotherProcessIsRefused() throws IOException {
        runDays(1);
        owner = "b:7401";
        restart();
        runDays(1);
        assertEquals(List.of(1), stored());
        assertFailsWith("belongs to backups of 'a:7401'");
    }

    @Test
    void oldBackupsMakeRoomWithinTheLimitButTheNewestStays() throws IOException {
        pages = 9;
        runDays(4);
        assertEquals(List.of(3, 4), stored());
        assertEquals("", schedule.status().getFailure());
        pages = 12;
        runDays(2);
        assertEquals(List.of(4), stored());
        assertFailsWith("raise `backup_space`");
    }

    @Test
    void oldBackupsMakeRoomOnADiskThatIsNearlyFull() throws IOException {
        runDays(3);
        otherBytes = freeBytes() - FLOOR_BYTES + PAGE_BYTES / 2;
        runDays(1);
        assertEquals(List.of(3, 4), stored());
        assertTrue(freeBytes() >= FLOOR_BYTES);
    }

    @Test
    void nothingIsDeletedIfTheNewBackupWouldNotFitAnyway() throws IOException {
        pages = 3;
        runDays(3);
        otherBytes = freeBytes() - FLOOR_BYTES + 4 * PAGE_BYTES;
        runDays(1);
        assertEquals(List.of(1, 2, 3), stored());
        assertFailsWith("free some space");
    }
}
