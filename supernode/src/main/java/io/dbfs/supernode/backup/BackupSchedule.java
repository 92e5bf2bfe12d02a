package io.dbfs.supernode.backup;

import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.proto.ScheduledBackup;
import io.dbfs.proto.ScheduledBackupStatus;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a backup whenever one is due, and applies the retention. What is due follows from the directory alone, so restarts and downtime
 * do not shift the schedule. One thread calls {@link #run}; the other methods are thread-safe and do no I/O.
 */
final class BackupSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(BackupSchedule.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_DELAY_MAX = Duration.ofHours(1);
    /** Gives a new system time to be set up, and an upgrade time to reach all servers. */
    private static final Duration FIRST_BACKUP_DELAY = Duration.ofHours(1);

    private final BackupPolicy policy;
    private final Opener opener;
    private final Creator creator;
    private final TimeSource time;
    private final long notBeforeNanos;
    private final LongAdder failures = new LongAdder();
    private Duration retryDelay = CHECK_INTERVAL;

    private volatile Inventory inventory;
    private volatile String failure = "";

    /** Opens the directory of the backups. */
    @FunctionalInterface
    interface Opener {
        BackupDirectory open() throws IOException;
    }

    /** Adds a backup with the given time to a directory. */
    @FunctionalInterface
    interface Creator {
        StoredBackup create(BackupDirectory directory, Instant now) throws IOException;
    }

    /** The backups, oldest first, and the time when backups were enabled. */
    private record Inventory(List<StoredBackup> backups, Instant enabled) {
        Optional<Instant> newest() {
            return backups.isEmpty()
                    ? Optional.empty()
                    : Optional.of(backups.get(backups.size() - 1).time());
        }

        Duration age(Instant now) {
            return Duration.between(newest().orElse(enabled), now);
        }
    }

    /** @param startDelay no backup begins earlier than this after the process has started */
    BackupSchedule(BackupPolicy policy, Opener opener, Creator creator, TimeSource time, Duration startDelay) {
        this.policy = policy;
        this.opener = opener;
        this.creator = creator;
        this.time = time;
        notBeforeNanos = time.monotonicNanos() + atMostInterval(startDelay).toNanos();
        inventory = new Inventory(List.of(), time.wallClock().instant());
    }

    /** Creates a backup if one is due, and returns the time to wait before the next call. */
    Duration run() {
        try (BackupDirectory directory = opener.open()) {
            maintain(directory);
        } catch (IOException | RuntimeException cause) {
            return failed(cause);
        }
        failure = "";
        retryDelay = CHECK_INTERVAL;
        return atMostInterval(CHECK_INTERVAL);
    }

    private void maintain(BackupDirectory directory) throws IOException {
        Instant now = time.wallClock().instant();
        Instant enabled = directory.enabledSince(now);
        inventory = new Inventory(directory.backups(), enabled);
        if (!isDue(now)) {
            return;
        }
        try {
            StoredBackup backup = creator.create(directory, now);
            LOG.info("created the backup {} ({} bytes)", backup.path(), backup.bytes());
            while (directory.backups().size() > policy.keep()) {
                directory.deleteOldest();
            }
        } finally {
            inventory = new Inventory(directory.backups(), enabled);
        }
    }

    /** A negative age means that the clock was set back. The real age is then unknown, so a backup is due. */
    private boolean isDue(Instant now) {
        Duration age = inventory.age(now);
        Duration wait = inventory.backups().isEmpty() ? atMostInterval(FIRST_BACKUP_DELAY) : policy.interval();
        return time.monotonicNanos() - notBeforeNanos >= 0 && (age.isNegative() || age.compareTo(wait) >= 0);
    }

    private Duration failed(Exception cause) {
        Duration delay = atMostInterval(retryDelay);
        if (Thread.currentThread().isInterrupted()) {
            LOG.info("the backup was cancelled because this process is stopping");
            return delay;
        }
        failures.increment();
        failure = reason(cause);
        boolean expected = cause instanceof IOException || cause instanceof FsException;
        LOG.atWarn()
                .setCause(expected ? null : cause)
                .log("the scheduled backup failed and will be retried in {} s: {}", delay.toSeconds(), failure);
        retryDelay = shorter(retryDelay.multipliedBy(2), RETRY_DELAY_MAX);
        return delay;
    }

    private static String reason(Exception cause) {
        return cause instanceof AccessDeniedException
                ? cause.getMessage() + ": permission denied"
                : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    private Duration atMostInterval(Duration duration) {
        return shorter(duration, policy.interval());
    }

    private static Duration shorter(Duration first, Duration second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    ScheduledBackupStatus status() {
        Inventory known = inventory;
        ScheduledBackupStatus.Builder status = ScheduledBackupStatus.newBuilder()
                .setIntervalMillis(policy.interval().toMillis())
                .setAgeMillis(Math.max(0, known.age(time.wallClock().instant()).toMillis()))
                .setFailure(failure);
        for (StoredBackup backup : known.backups()) {
            status.addBackups(ScheduledBackup.newBuilder()
                    .setPath(backup.path().toString())
                    .setTimeMillis(backup.time().toEpochMilli())
                    .setBytes(backup.bytes()));
        }
        return status.build();
    }

    void describe(Metrics metrics) {
        metrics.gauge(
                "dbfs_backup_last_success_timestamp_seconds",
                "When the newest scheduled backup of this process began, or 0 if there is none.",
                () -> inventory.newest().map(Instant::getEpochSecond).orElse(0L));
        metrics.gauge(
                "dbfs_backup_bytes",
                "Total size of the scheduled backups of this process.",
                () -> inventory.backups().stream()
                        .mapToLong(StoredBackup::bytes)
                        .sum());
        metrics.counter("dbfs_backup_failures_total", "Failed attempts to create a scheduled backup.", failures::sum);
    }
}
