package io.dbfs.cli.monitor;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.status.HealthAdmin;
import io.dbfs.admin.status.HealthAdmin.ActivityView;
import io.dbfs.admin.status.Verdict;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Colours;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.cli.base.Terminal;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.rpc.request.SlowWait;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs top}. */
@Command(
        name = "top",
        description = {
            "Shows the busiest mounts, users, directories or nodes.",
            "Shows operations per second, throughput and mean latency until the command is interrupted."
                    + " Mounts and nodes report every few seconds. The figures for users and directories are"
                    + " estimated from samples."
        },
        footer = {"dbfs top", "dbfs top --by directory --count 1"})
final class TopCommand extends BaseCommand {
    /** More would not fit on a screen. */
    private static final int SHOWN_MAX = 20;

    /** The threshold that {@code dbfs slow} also uses. */
    private static final long SLOW_SECONDS = SlowWait.SLOW.toSeconds();

    private static final int COUNT_MAX = 1_000_000;
    private static final Duration INTERVAL_MIN = Duration.ofMillis(100);
    private static final Duration INTERVAL_MAX = Duration.ofDays(1);
    /** Moves to the upper left corner, and clears what is below. */
    private static final String REDRAW = "\u001b[H\u001b[J";

    @Mixin
    private SystemOptions system;

    /** Selects how activity is grouped into rows. */
    enum Subject {
        MOUNT(ActivityGrouping.BY_MOUNT),
        USER(ActivityGrouping.BY_USER),
        DIRECTORY(ActivityGrouping.BY_DIRECTORY),
        NODE(ActivityGrouping.BY_NODE);

        private final ActivityGrouping grouping;

        Subject(ActivityGrouping grouping) {
            this.grouping = grouping;
        }

        /** Returns the spelling used on the command line. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--by",
            paramLabel = "WHAT",
            defaultValue = "mount",
            description = "Group by one of: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}). For nodes, the"
                    + " figures are chunk reads and writes over the network.")
    private Subject subject;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            defaultValue = "2s",
            description = "The refresh interval (default: ${DEFAULT-VALUE}).")
    private String interval;

    @Option(names = "--count", paramLabel = "N", description = "Exit after printing N tables.")
    private @Nullable Integer count;

    @Option(names = "--json", description = "Print one sample as JSON and exit.")
    private boolean json;

    @Override
    protected void run() {
        Duration pause = ArgumentChecks.duration("--interval", interval, INTERVAL_MIN, INTERVAL_MAX, "100ms to 1d");
        if (count != null) {
            ArgumentChecks.requireRange("--count", count, 1, COUNT_MAX);
        }
        HealthAdmin health = system.admin().health();
        if (json) {
            out().println(JsonText.of(health.activity(subject.grouping)));
            return;
        }
        String redraw = Terminal.hasOutput() ? REDRAW : "";
        int shown = 0;
        do {
            out().println(redraw + text(subject.toString(), health.activity(subject.grouping), Terminal.colours()));
            shown++;
        } while ((count == null || shown < count) && Polling.pause(pause));
    }

    /** The first 20 as a table. */
    private static String text(String heading, List<ActivityView> rows, Ansi colours) {
        AlignedTable table = new AlignedTable("OPERATIONS/S", "BYTES/S", "LATENCY", heading.toUpperCase(Locale.ROOT));
        rows.stream()
                .limit(SHOWN_MAX)
                .forEach(row -> table.row(
                        String.format(
                                Locale.ROOT,
                                row.operationsPerSecond() < 10 ? "%.1f" : "%.0f",
                                row.operationsPerSecond()),
                        Quantities.describeBytes(Math.round(row.bytesPerSecond())),
                        latency(row.latencySeconds(), colours),
                        row.subject()));
        return table.toString().stripTrailing();
    }

    private static Object latency(double latencySeconds, Ansi colours) {
        String text = String.format(Locale.ROOT, "%.2f ms", latencySeconds * TimeUnit.SECONDS.toMillis(1));
        return latencySeconds < SLOW_SECONDS ? text : Colours.paint(Verdict.WARNING, text, colours);
    }
}
