package io.dbfs.admin.status;

import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.BackupRetention;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.SavedBackup;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A target of content backups as JSON. The component names are the format: they may be added, but not changed or removed.
 *
 * @param intervalSeconds 0 if the backups are not scheduled
 * @param startTime the time of day, in UTC, from which the intervals are counted
 * @param failure why the last run has failed, if it has
 * @param runningOn the host on which a run is in progress
 */
public record BackupTargetView(
        String name,
        String repository,
        List<String> paths,
        List<String> excludes,
        long intervalSeconds,
        String startTime,
        Keep keep,
        long uploadBytesPerSecond,
        @Nullable LastSuccess lastSuccess,
        @Nullable String failure,
        @Nullable String runningOn) {

    /** The numbers of backups to keep. If all are 0, nothing is deleted. */
    public record Keep(int last, int daily, int weekly, int monthly) {
        public String describe() {
            return last + daily + weekly + monthly == 0
                    ? "all backups"
                    : "the last " + last + ", " + daily + " daily, " + weekly + " weekly, " + monthly + " monthly";
        }
    }

    /** The newest complete backup. */
    public record LastSuccess(String id, String time, long ageSeconds, long files, long bytes, String host) {
        static LastSuccess of(SavedBackup saved, Instant now) {
            Instant time = Instant.ofEpochMilli(saved.getTimeMillis()).truncatedTo(ChronoUnit.SECONDS);
            return new LastSuccess(
                    saved.getId(),
                    time.toString(),
                    Math.max(0, Duration.between(time, now).toSeconds()),
                    saved.getFiles(),
                    saved.getBytes(),
                    saved.getHost());
        }
    }

    public static List<BackupTargetView> of(GetStatusReply system, Instant now) {
        return system.getBackupTargetsList().stream()
                .map(status -> of(status, now))
                .toList();
    }

    public static BackupTargetView of(BackupTargetStatus status, Instant now) {
        BackupTarget target = status.getTarget();
        BackupRetention keep = target.getRetention();
        return new BackupTargetView(
                target.getName(),
                target.getRepository(),
                List.copyOf(target.getPathsList()),
                List.copyOf(target.getExcludesList()),
                target.getIntervalSeconds(),
                LocalTime.MIDNIGHT.plusSeconds(target.getOffsetSeconds()).toString(),
                new Keep(keep.getLast(), keep.getDaily(), keep.getWeekly(), keep.getMonthly()),
                target.getUploadBytesPerSecond(),
                status.hasLastSuccess() ? LastSuccess.of(status.getLastSuccess(), now) : null,
                status.getFailures() > 0 ? status.getFailure() : null,
                status.hasRunning() ? status.getRunning().getHost() : null);
    }

    /** Returns one line with the age of the last good backup, and the current or failed run. */
    public String describeState() {
        return Quoting.line((lastSuccess == null
                        ? "no good backup yet"
                        : "last good backup " + Quantities.describeTime(Duration.ofSeconds(lastSuccess.ageSeconds()))
                                + " ago")
                + (runningOn == null ? "" : "; running on " + runningOn)
                + (failure == null ? "" : "; the last run failed " + failure));
    }
}
