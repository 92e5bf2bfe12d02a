package io.dbfs.cli.monitor;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.CommandFactory;
import io.dbfs.setup.diagnostics.Bundle;
import io.dbfs.setup.diagnostics.HostEvidence;
import io.dbfs.support.host.HostName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs support-bundle}. */
@Command(
        name = "support-bundle",
        description = {
            "Collects configuration, logs and status in an archive.",
            "The archive contains the configuration and logs of this host, and the status, health and"
                    + " versions of the system.",
            "Keys, tokens and passwords are removed. Host names and file names may be included, so"
                    + " review the archive before you send it."
        },
        footer = "dbfs support-bundle")
final class SupportBundleCommand extends BaseCommand {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The archive to write (default: dbfs-support-HOST-TIME.tar.gz in the current directory).")
    private @Nullable Path file;

    @Option(
            names = "--supernodes",
            paramLabel = "HOST:PORT[,...]",
            description = "The supernode addresses. Not required on a host that has joined or mounted a system.")
    private @Nullable String supernodes;

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "/etc/dbfs",
            description = "The directory of the configuration files (default: ${DEFAULT-VALUE}).")
    private Path config;

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "Collect logs from this directory instead of the log directory of this user's mounts.")
    private @Nullable Path logs;

    @Override
    protected void run() throws IOException {
        String name = "dbfs-support-" + HostName.current() + "-" + TIME.format(Instant.now());
        Path archive = file == null ? Path.of(name + ".tar.gz") : file;
        try (Bundle bundle = new Bundle(name)) {
            addReports(bundle);
            new HostEvidence(config, logs).addTo(bundle);
            bundle.pack(archive);
        }
        out().println(archive.toAbsolutePath());
    }

    private void addReports(Bundle bundle) throws IOException {
        List<String> selection = new ArrayList<>(List.of("--timeout", "5s"));
        if (supernodes != null) {
            selection.addAll(List.of("--supernodes", supernodes));
        }
        Map<String, String> reports = new Reports((CommandFactory) spec().root().userObject(), selection).run();
        for (Map.Entry<String, String> report : reports.entrySet()) {
            bundle.add("status/" + report.getKey(), report.getValue());
        }
    }
}
