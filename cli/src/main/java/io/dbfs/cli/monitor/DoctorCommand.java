package io.dbfs.cli.monitor;

import io.dbfs.admin.status.Verdict;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Colours;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.Terminal;
import io.dbfs.common.CommandFailure;
import io.dbfs.setup.diagnostics.Diagnosis;
import io.dbfs.setup.diagnostics.Doctor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs doctor}. */
@Command(
        name = "doctor",
        description = {
            "Checks whether this host can run and mount DBFS.",
            "Prints one line for each check, with a suggested fix for each problem. It can be run before"
                    + " setup or next to a running system.",
            "Exits with status 1 if a check fails."
        },
        footer = "dbfs doctor")
public final class DoctorCommand extends BaseCommand {

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "/etc/dbfs",
            description = "The directory of the configuration files (default: ${DEFAULT-VALUE}).")
    private Path config;

    @Mixin
    private Output.Document output;

    @Override
    protected void run() throws IOException {
        List<Diagnosis> results = Doctor.examine(config);
        output.print(results, (all, out) -> all.forEach(result -> out.println(text(result))));
        long problems = results.stream()
                .filter(result -> result.verdict() == Verdict.PROBLEM)
                .count();
        if (problems > 0) {
            throw CommandFailure.failed("problems found: " + problems);
        }
    }

    private static String text(Diagnosis result) {
        String mark = String.format(Locale.ROOT, "%-8s", result.verdict().name().toLowerCase(Locale.ROOT));
        return Colours.paint(result.verdict(), mark, Terminal.colours()) + result.subject() + ": " + result.detail()
                + (result.remedy().isEmpty() ? "" : "; " + result.remedy());
    }
}
