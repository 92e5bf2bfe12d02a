package io.dbfs.cli.backup;

import io.dbfs.backup.restic.Selection;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.host.SystemPath;
import io.dbfs.proto.BackupRetention;
import io.dbfs.proto.BackupTarget;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The settings of a backup target. An option that is absent leaves its setting unchanged. */
final class TargetOptions {
    static final BackupTarget DEFAULTS = BackupTarget.newBuilder()
            .addPaths("/")
            .setIntervalSeconds((int) Duration.ofDays(1).toSeconds())
            .setRetention(BackupRetention.newBuilder()
                    .setLast(3)
                    .setDaily(7)
                    .setWeekly(4)
                    .setMonthly(12))
            .build();

    private static final int KEEP_MAX = 10_000;

    @Option(
            names = "--path",
            paramLabel = "DIR",
            converter = PathArgument.class,
            description = "Back up only this directory of DBFS; repeatable. A new target covers the whole tree.")
    private @Nullable List<String> paths;

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            description =
                    "Leave out a name such as `*.tmp`, or a path in DBFS such as `/home/*/.cache`; repeatable. An empty pattern removes all exclusions.")
    private @Nullable List<String> excludes;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            description = "The interval of the schedule, or `off`. A new target has 1d.")
    private @Nullable String every;

    @Option(
            names = "--start-time",
            paramLabel = "HH:MM",
            description = "The time of day, in UTC, from which the intervals are counted. A new target has 00:00.")
    private @Nullable String startTime;

    @Option(names = "--keep-last", paramLabel = "N", description = "Keep the newest N backups. A new target has 3.")
    private @Nullable Integer last;

    @Option(
            names = "--keep-daily",
            paramLabel = "N",
            description = "Also keep one backup for each of N days. A new target has 7.")
    private @Nullable Integer daily;

    @Option(
            names = "--keep-weekly",
            paramLabel = "N",
            description = "Also keep one backup for each of N weeks. A new target has 4.")
    private @Nullable Integer weekly;

    @Option(
            names = "--keep-monthly",
            paramLabel = "N",
            description = "Also keep one backup for each of N months. A new target has 12.")
    private @Nullable Integer monthly;

    @Option(names = "--keep-all", description = "Never delete a backup. Use this for an append-only repository.")
    private boolean keepsAll;

    @Option(
            names = "--limit-upload",
            paramLabel = "SIZE",
            description = "The maximum upload per second, such as 10MiB, or 0 for no limit.")
    private @Nullable String uploadLimit;

    BackupTarget applyTo(BackupTarget current) {
        BackupTarget.Builder target = current.toBuilder().setRetention(retention(current.getRetention()));
        if (paths != null) {
            target.clearPaths()
                    .addAllPaths(paths.stream()
                            .map(path -> Selection.normalize("--path", path))
                            .toList());
        }
        if (excludes != null) {
            target.clearExcludes()
                    .addAllExcludes(excludes.stream()
                            .filter(pattern -> !pattern.isEmpty())
                            .map(pattern -> pattern.startsWith("/") ? SystemPath.fromRoot(pattern) : pattern)
                            .toList());
        }
        if (every != null) {
            target.setIntervalSeconds(
                    every.equals("off")
                            ? 0
                            : (int) ArgumentChecks.duration(
                                            "--every",
                                            every,
                                            Duration.ofMinutes(1),
                                            Duration.ofDays(366),
                                            "1min to 366d, or off")
                                    .toSeconds());
        }
        if (startTime != null) {
            if (!startTime.matches("([01][0-9]|2[0-3]):[0-5][0-9]")) {
                throw ArgumentChecks.invalid("--start-time", startTime, "a time of day, such as 02:30");
            }
            target.setOffsetSeconds(LocalTime.parse(startTime).toSecondOfDay());
        }
        String limit = uploadLimit;
        if (limit != null) {
            target.setUploadBytesPerSecond(Quantities.bytes(limit)
                    .filter(bytes -> bytes == 0 || bytes >= 1024)
                    .orElseThrow(
                            () -> ArgumentChecks.invalid("--limit-upload", limit, "a size of at least 1KiB, or 0")));
        }
        return target.build();
    }

    private BackupRetention retention(BackupRetention current) {
        if (last == null && daily == null && weekly == null && monthly == null) {
            return keepsAll ? BackupRetention.getDefaultInstance() : current;
        }
        if (keepsAll) {
            throw CommandFailure.usage("--keep-all cannot be combined with other --keep options; omit one of them");
        }
        BackupRetention base = current.equals(BackupRetention.getDefaultInstance()) ? DEFAULTS.getRetention() : current;
        return BackupRetention.newBuilder()
                .setLast(count("--keep-last", last, 1, base.getLast()))
                .setDaily(count("--keep-daily", daily, 0, base.getDaily()))
                .setWeekly(count("--keep-weekly", weekly, 0, base.getWeekly()))
                .setMonthly(count("--keep-monthly", monthly, 0, base.getMonthly()))
                .build();
    }

    private static int count(String option, @Nullable Integer given, int min, int current) {
        int count = given == null ? current : given;
        ArgumentChecks.requireRange(option, count, min, KEEP_MAX);
        return count;
    }
}
