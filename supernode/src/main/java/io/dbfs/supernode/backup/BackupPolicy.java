package io.dbfs.supernode.backup;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * When a process creates backups, and how many it keeps.
 *
 * @param directory belongs to this process alone
 * @param interval time between two backups
 * @param keep number of complete backups to retain
 * @param spaceBytes limit for all backups together, including the one being written; empty for a share of the disk
 */
public record BackupPolicy(Path directory, Duration interval, int keep, Optional<Long> spaceBytes) {
    /** The default directory, below the data directory. A restore leaves it in place. */
    public static final String FOLDER = "backups";

    public static final Duration DEFAULT_INTERVAL = Duration.ofDays(1);
    public static final int DEFAULT_KEEP = 7;
    /** Every status reply lists the backups. */
    public static final int KEEP_MAX = 100;

    public BackupPolicy {
        if (interval.isNegative() || interval.isZero()) {
            throw new IllegalArgumentException("backup interval: " + interval + " (expected: > 0)");
        }
        if (keep < 1 || keep > KEEP_MAX) {
            throw new IllegalArgumentException("backups to keep: " + keep + " (expected: 1 to " + KEEP_MAX + ")");
        }
    }
}
