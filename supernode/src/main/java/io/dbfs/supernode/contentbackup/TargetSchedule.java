package io.dbfs.supernode.contentbackup;

import io.dbfs.proto.BackupTargetStatus;
import java.time.Duration;

/** Decides when a content backup is due. Times are milliseconds since 1970. */
public final class TargetSchedule {
    private static final long RETRY_FIRST = Duration.ofMinutes(1).toMillis();
    private static final long RETRY_MAX = Duration.ofHours(1).toMillis();

    /** After 30 minutes, restic considers the lock of a lost host stale. */
    private static final long MAINTENANCE_RETRY_FIRST = Duration.ofMinutes(35).toMillis();

    private static final int DOUBLINGS_MAX = 20;

    private TargetSchedule() {}

    /** Returns the status with the time for which a run has been due, if one is. */
    public static BackupTargetStatus withDueTime(BackupTargetStatus status, long now) {
        if (status.hasRunning() || interval(status) == 0) {
            return status;
        }
        long next = nextRun(status, now);
        return next > now ? status : status.toBuilder().setDueMillis(now - next).build();
    }

    /** A recorded time in the future stems from a wrong clock, and must not postpone the run. */
    private static long nextRun(BackupTargetStatus status, long now) {
        long current = intervalStart(status, now);
        long saved = intervalStart(status, status.getLastSuccess().getTimeMillis());
        boolean hasFailed = status.getFailures() > 0 && status.getFailedMillis() <= now;
        int doublings = Math.min(status.getFailures() - 1, DOUBLINGS_MAX);
        if (saved == current) {
            // This interval has its backup, so a retry is not urgent.
            return hasFailed ? status.getFailedMillis() + (MAINTENANCE_RETRY_FIRST << doublings) : Long.MAX_VALUE;
        }
        long due = status.hasLastSuccess() ? saved + interval(status) : status.getCreatedMillis();
        long retry = hasFailed ? status.getFailedMillis() + Math.min(RETRY_FIRST << doublings, RETRY_MAX) : 0;
        return Math.max(due > now ? current : due, retry);
    }

    private static long intervalStart(BackupTargetStatus status, long time) {
        return time - Math.floorMod(time - status.getTarget().getOffsetSeconds() * 1000L, interval(status));
    }

    /** Whether a scheduled target has had no complete backup for two intervals. */
    public static boolean isOverdue(BackupTargetStatus status, long now) {
        long since = status.hasLastSuccess() ? status.getLastSuccess().getTimeMillis() : status.getCreatedMillis();
        return interval(status) > 0 && now - since > 2 * interval(status);
    }

    private static long interval(BackupTargetStatus status) {
        return Integer.toUnsignedLong(status.getTarget().getIntervalSeconds()) * 1000;
    }
}
