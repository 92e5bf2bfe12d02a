package io.dbfs.raft.jraft;

import io.dbfs.common.config.BackgroundTimer;
import java.time.Duration;

/**
 * When a replica takes a Raft snapshot. A snapshot discards the log up to the previous one, so the leader postpones it
 * while a member still needs that part of the log, or the entries that follow the snapshot that it is copying.
 *
 * @param interval a snapshot is due this long after the last one
 * @param logBytes a snapshot is due when the log has grown by this much, or by 1/8 of the free space if that is less
 * @param retainedBytes how large the log may become for a member, or twice the size of the snapshot if that is more
 */
public record RaftSnapshotPolicy(Duration interval, long logBytes, long retainedBytes) {

    static final RaftSnapshotPolicy DEFAULT =
            new RaftSnapshotPolicy(BackgroundTimer.RAFT_SNAPSHOT.duration(), 256L << 20, 1L << 30);

    /** The log's index takes up to 8 bytes of heap for each entry. */
    static final long RETAINED_ENTRIES_MAX = 4_000_000;

    /** Retained log never takes more than half of the free space beyond this amount. */
    static final long SPARE_BYTES = 256L << 20;

    /** Snapshots become more frequent on a full disk, so that the log of many deletions fits into the reserve. */
    private static final int FREE_SPACE_DIVISOR = 8;

    private static final long LOG_BYTES_MIN = 2L << 20;
    private static final int ABSENCE_INTERVALS = 10;
    private static final int ABANDON_INTERVALS = 60;
    private static final int CHECKS_PER_INTERVAL = 60;

    public RaftSnapshotPolicy {
        if (interval.toMillis() < CHECKS_PER_INTERVAL) {
            throw new IllegalArgumentException(
                    "interval: " + interval + " (expected: >= " + CHECKS_PER_INTERVAL + " ms)");
        }
    }

    boolean isDue(Duration sinceLast, long bytesSinceLast, long usableBytes) {
        long limit = Math.min(logBytes, Math.max(LOG_BYTES_MIN, usableBytes / FREE_SPACE_DIVISOR));
        return sinceLast.compareTo(interval) >= 0 || bytesSinceLast >= limit;
    }

    /**
     * Whether a log of this size may be kept for a member. If the link is faster than the writes, the log grows by less
     * than the size of the snapshot while the member copies it, and by less again while the member receives that log.
     */
    boolean mayRetain(long bytes, long entries, long snapshotBytes, long usableBytes) {
        return bytes < Math.max(retainedBytes, 2 * snapshotBytes)
                && bytes < usableBytes - SPARE_BYTES
                && entries < RETAINED_ENTRIES_MAX;
    }

    /** How long the log is kept for a member that does not respond, for example because it is restarting. */
    Duration absenceMax() {
        return interval.multipliedBy(ABSENCE_INTERVALS);
    }

    /** How long a member keeps the files of a transfer that no leader resumes. */
    Duration abandonAfter() {
        return interval.multipliedBy(ABANDON_INTERVALS);
    }

    Duration checkPeriod() {
        return interval.dividedBy(CHECKS_PER_INTERVAL);
    }
}
