package io.dbfs.bench;

import com.google.gson.JsonParser;
import io.dbfs.common.FileTrees;
import io.dbfs.common.config.Quantities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Measures content backups. Each time covers the whole command, with the start of Java, the check and the retention. */
final class BackupExperiment {
    private static final int CHANGED_FILES = 100;
    private static final int DIRECTORY_FILES = 100;
    private static final int SMALL_BYTES = 16 << 10;
    private static final int LARGE_BYTES = 64 << 20;

    private final MeasuredSystem system;
    private final BenchOptions options;
    private final Report report;
    private final String password;
    private final Path repository;

    BackupExperiment(MeasuredSystem system, BenchOptions options, Report report) throws IOException {
        this.system = system;
        this.options = options;
        this.report = report;
        password =
                Files.writeString(system.home.resolve("password"), "benchmark").toString();
        repository = system.home.resolve("repository");
    }

    void rates() throws IOException {
        Side local = new Side.Existing("local", Files.createDirectory(system.home.resolve("local")));
        Comparison comparison = new Comparison("content backups", List.of(system, local), report);
        int large = options.quick ? 4 : 32;
        int small = options.files(2_000, 20_000);
        comparison.repeat(options.rounds(1, 3), () -> compare(comparison, "large", large, LARGE_BYTES));
        comparison.repeat(options.rounds(1, 3), () -> compare(comparison, "small", small, SMALL_BYTES));
    }

    private void compare(Comparison comparison, String id, int files, int bytes) throws IOException {
        String label = files + " files of " + Quantities.describeBytes(bytes);
        Report.Rate backups = comparison.row("backup-" + id, "first backup, " + label, "MB/s");
        Report.Rate restores = comparison.row("restore-" + id, "restore, " + label, "MB/s");
        double megabytes = (double) files * bytes / 1e6;
        comparison.onEach(label, side -> {
            Path data = side.directory().resolve("data");
            write(data, files, bytes);
            if (side.equals(system)) {
                addTarget();
                backups.of(side.name()).add(megabytes / coldSeconds(() -> system.dbfs("backup", "run", "vault")));
                restores.of(side.name())
                        .add(megabytes
                                / coldSeconds(() ->
                                        system.dbfs("backup", "contents", "restore", "vault", "--to", "/restored")));
                system.admin.backupTargets().remove("vault");
            } else {
                restic("init");
                backups.of(side.name()).add(megabytes / coldSeconds(() -> restic("backup", data.toString())));
                restores.of(side.name())
                        .add(megabytes
                                / coldSeconds(() -> {
                                    restic("restore", "latest", "--target", data + ".restored");
                                    BenchHost.run("sync", "--file-system", data.toString());
                                }));
            }
            FileTrees.delete(repository);
        });
    }

    void incremental() throws IOException {
        int files = options.files(20_000, 1_000_000);
        Path changed = system.directory().resolve("changed");
        system.fill(files - CHANGED_FILES);
        write(changed, CHANGED_FILES, SMALL_BYTES);
        addTarget();
        double first = coldSeconds(() -> system.dbfs("backup", "run", "vault"));
        write(changed, CHANGED_FILES, SMALL_BYTES + 1);
        double second = coldSeconds(() -> {
            int read = JsonParser.parseString(system.dbfs("backup", "run", "vault", "--json"))
                    .getAsJsonObject()
                    .get("files_read")
                    .getAsInt();
            if (read != CHANGED_FILES) {
                throw new IOException("the backup has read " + read + " files (expected: " + CHANGED_FILES + ")");
            }
        });
        report.note(
                "Content backup of %d files: %.0f s at first, and %.0f s with %d changed files, which were the only ones read.",
                files, first, second, CHANGED_FILES);
    }

    private void addTarget() throws IOException {
        system.dbfs("backup", "target", "add", "vault", repository.toString(), "--password-file", password);
    }

    private void restic(String... arguments) throws IOException {
        Stream<String> command = Stream.of(
                "restic",
                "--quiet",
                "--repo",
                repository.toString(),
                "--password-file",
                password,
                "--cache-dir",
                system.home.resolve("cache").toString());
        BenchHost.run(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }

    /** Writes data that restic can neither compress nor deduplicate. */
    private static void write(Path top, int files, int bytes) throws IOException {
        SplittableRandom random = new SplittableRandom(bytes);
        byte[] contents = new byte[bytes];
        for (int first = 0; first < files; first += DIRECTORY_FILES) {
            Path directory = Files.createDirectories(top.resolve("directory-" + first));
            for (int number = first; number < Math.min(files, first + DIRECTORY_FILES); number++) {
                random.nextBytes(contents);
                Files.write(directory.resolve("file-" + number), contents);
            }
        }
        BenchHost.run("sync", top.toString());
    }

    private static double coldSeconds(BenchSteps.Action action) throws IOException {
        BenchHost.dropCaches();
        long start = System.nanoTime();
        action.run();
        return (System.nanoTime() - start) / 1e9;
    }
}
