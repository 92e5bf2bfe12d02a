package io.dbfs.cli.support;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.daemon.process.Programs;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.daemon.process.User;
import io.dbfs.rpc.host.HostName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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
public final class SupportBundleCommand implements Runnable {
    private static final int LOGS_MAX = 16;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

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
    public void run() {
        Logs.ofTool(common);
        String name = "dbfs-support-" + HostName.current() + "-" + TIME.format(Instant.now());
        Path archive = file == null ? Path.of(name + ".tar.gz") : file;
        try (Bundle bundle = new Bundle(name)) {
            addReports(bundle);
            addConfiguration(bundle);
            addLogs(bundle);
            bundle.pack(archive);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        spec.commandLine().getOut().println(archive.toAbsolutePath());
    }

    private void addReports(Bundle bundle) throws IOException {
        List<String> selection = new ArrayList<>(List.of("--timeout", "5s"));
        if (supernodes != null) {
            selection.addAll(List.of("--supernodes", supernodes));
        }
        Map<String, String> reports = new Reports(spec.root().userObject().getClass(), selection).run();
        for (Map.Entry<String, String> report : reports.entrySet()) {
            bundle.add("status/" + report.getKey(), report.getValue());
        }
        for (String source : List.of("meminfo", "loadavg", "version", "self/mounts", "self/limits")) {
            bundle.add("host/" + source.replace("self/", ""), Files.readString(Path.of("/proc", source)));
        }
    }

    /** The files of the directory itself: those below are certificates and keys. */
    private void addConfiguration(Bundle bundle) throws IOException {
        for (Path yaml : files(config, ".yaml")) {
            bundle.addFile("config/" + yaml.getFileName(), yaml);
        }
    }

    private void addLogs(Bundle bundle) throws IOException {
        List<Path> all = new ArrayList<>();
        all.addAll(files(logs == null ? User.logDirectory() : logs, ".log", ".err"));
        for (Run run : RunDirectory.ofThisUser().all()) {
            all.add(Path.of(run.log()));
        }
        int number = 0;
        for (Path log : all.stream()
                .distinct()
                .filter(Files::isRegularFile)
                .limit(LOGS_MAX)
                .toList()) {
            // Logs of several systems have the same name.
            bundle.addFile("logs/" + ++number + "-" + log.getFileName(), log);
        }
        if (Files.exists(Path.of("/run/systemd/system"))) {
            addJournal(bundle);
        }
    }

    private static void addJournal(Bundle bundle) throws IOException {
        Path journal = Files.createTempFile("dbfs-journal", "");
        try {
            Programs.Result unused = Programs.run(
                    "sh", "-c", "journalctl --no-pager -n 20000 -u 'dbfs-*' > \"$0\" 2>&1", journal.toString());
            bundle.addFile("logs/journal", journal);
        } finally {
            Files.delete(journal);
        }
    }

    /** Files with such names, the newest first. */
    private static List<Path> files(Path directory, String... endings) throws IOException {
        if (!Files.isReadable(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(path -> Stream.of(endings).anyMatch(path.toString()::endsWith))
                    .sorted(Comparator.comparing((Path path) -> path.toFile().lastModified())
                            .reversed())
                    .toList();
        }
    }
}
