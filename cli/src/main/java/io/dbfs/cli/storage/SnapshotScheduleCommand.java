package io.dbfs.cli.storage;

import io.dbfs.admin.tree.SnapshotAdmin;
import io.dbfs.admin.tree.SnapshotViews.Rule;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Confirmation;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.common.config.Quantities;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs snapshot schedule}. */
@Command(
        name = "schedule",
        description = {
            "Shows or replaces the schedule of automatic snapshots.",
            "Each rule keeps the first snapshot of each of the last N intervals, counted in UTC. Scheduled snapshots that no rule keeps are deleted. They expire early if a cluster runs short of space.",
            "The given rules replace all current ones. If that would delete existing snapshots, the command asks first."
        },
        footer = {
            "dbfs snapshot schedule --minutely 60 --hourly 24 --daily 30",
            "dbfs snapshot schedule --every 15m:8",
            "dbfs snapshot schedule --off"
        })
final class SnapshotScheduleCommand extends BaseCommand {
    private static final int KEEP_MAX = 1000;

    @Mixin
    private SystemFlags system;

    @Mixin
    private Output.Document output;

    @Mixin
    private Confirmation confirmation;

    @Option(names = "--minutely", paramLabel = "N", description = "Take a snapshot every minute, and keep N of them.")
    private @Nullable Integer minutely;

    @Option(names = "--hourly", paramLabel = "N", description = "Take a snapshot every hour, and keep N of them.")
    private @Nullable Integer hourly;

    @Option(names = "--daily", paramLabel = "N", description = "Take a snapshot every day, and keep N of them.")
    private @Nullable Integer daily;

    @Option(names = "--weekly", paramLabel = "N", description = "Take a snapshot every week, and keep N of them.")
    private @Nullable Integer weekly;

    @Option(
            names = "--every",
            paramLabel = "TIME:N",
            description = "Take a snapshot at another interval, from 10s to 366d, and keep N of them. May be repeated.")
    private List<String> every = new ArrayList<>();

    @Option(names = "--off", description = "Stop taking snapshots. The existing ones are kept until you delete them.")
    private boolean off;

    private record Schedule(List<Rule> schedule) {}

    @Override
    protected void run() throws IOException {
        List<Rule> rules = new ArrayList<>();
        add(rules, "--minutely", Duration.ofMinutes(1), minutely);
        add(rules, "--hourly", Duration.ofHours(1), hourly);
        add(rules, "--daily", Duration.ofDays(1), daily);
        add(rules, "--weekly", Duration.ofDays(7), weekly);
        every.forEach(text -> addCustom(rules, text));
        if (off && !rules.isEmpty()) {
            throw invalid("--off cannot be combined with rules");
        }
        SnapshotAdmin snapshots = system.admin().snapshots();
        if (!rules.isEmpty()) {
            confirmDeletion(snapshots.deletedBy(rules));
        }
        List<Rule> current = off || !rules.isEmpty() ? snapshots.setSchedule(rules) : snapshots.schedule();
        output.println(new Schedule(current), "Schedule: " + Rule.describe(current));
    }

    private void confirmDeletion(List<String> names) throws IOException {
        if (!names.isEmpty()) {
            String deleted = names.size() == 1
                    ? "the scheduled snapshot " + names.get(0)
                    : names.size() + " scheduled snapshots between " + names.get(0) + " and "
                            + names.get(names.size() - 1);
            confirmation.require("these rules replace the whole schedule and would delete " + deleted, err());
        }
    }

    private static void addCustom(List<Rule> rules, String text) {
        String[] parts = text.split(":", -1);
        Optional<Duration> interval = Quantities.duration(parts[0]).filter(time -> time.toMillisPart() == 0);
        if (parts.length != 2 || interval.isEmpty() || !parts[1].matches("\\d{1,9}")) {
            throw ArgumentChecks.invalid("--every", text, "an interval and a number of snapshots, such as 15m:8");
        }
        add(rules, "--every", interval.get(), Integer.valueOf(parts[1]));
    }

    private static void add(List<Rule> rules, String option, Duration interval, @Nullable Integer keep) {
        if (keep != null) {
            ArgumentChecks.requireRange(option, keep, 1, KEEP_MAX);
            rules.add(new Rule(interval.toSeconds(), keep));
        }
    }
}
