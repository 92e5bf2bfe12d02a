package io.dbfs.cli.health;

import io.dbfs.cli.progress.Terminal;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemQuery;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs health}. */
@Command(
        name = "health",
        description = {"Lists current problems and how to fix them.", "Muted findings do not affect the exit status."},
        footer = {"dbfs health", "dbfs health --watch"},
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:There are no findings.",
            "1:There are warnings, or the command failed.",
            "2:There are errors, or the arguments are invalid.",
            "3:The system is not running or cannot be reached."
        },
        subcommands = {HealthMuteCommand.class, HealthUnmuteCommand.class, HealthForgetCommand.class})
public final class HealthCommand implements Callable<Integer> {
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    @Mixin
    private SystemQuery query;

    @Option(names = "--watch", description = "Keep running, and print the findings again whenever they change.")
    private boolean watch;

    @Override
    public Integer call() {
        try (SystemAccess access = query.open()) {
            HealthReport report = HealthReport.ask(access);
            print(report);
            while (watch && SystemAccess.pause(WATCH_INTERVAL)) {
                HealthReport next = HealthReport.ask(access);
                if (!next.isSame(report)) {
                    print(next);
                }
                report = next;
            }
            return report.exitStatus();
        }
    }

    private void print(HealthReport report) {
        query.print(report.findings(), (all, out) -> out.println(report.text(Instant.now(), Terminal.colours())));
    }
}
