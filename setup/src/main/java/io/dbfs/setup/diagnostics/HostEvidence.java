package io.dbfs.setup.diagnostics;

import io.dbfs.daemon.process.Programs;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.daemon.process.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the configuration, logs and kernel state of this host.
 *
 * @param config the directory of the configuration files
 * @param logs the directory of the logs, or null for that of this user's mounts
 */
public record HostEvidence(Path config, @Nullable Path logs) {
    private static final int LOGS_MAX = 16;

    /** Adds everything to a bundle. */
    public void addTo(Bundle bundle) throws IOException {
        for (String source : List.of("meminfo", "loadavg", "version", "self/mounts", "self/limits")) {
            bundle.add("host/" + source.replace("self/", ""), Files.readString(Path.of("/proc", source)));
        }
        addConfiguration(bundle);
        addLogs(bundle);
    }

    /** Skips subdirectories, which contain certificates and keys. */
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
            var _ = Programs.run(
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
                    .sorted(Comparator.comparingLong(
                                    (Path path) -> path.toFile().lastModified())
                            .reversed())
                    .toList();
        }
    }
}
