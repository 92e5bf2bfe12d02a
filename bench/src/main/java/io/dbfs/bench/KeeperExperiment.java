package io.dbfs.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares the creation of small files on two mounts of one system, of which only one has a keeper. */
final class KeeperExperiment {
    private static final int WARM_UP_ROUNDS = 2;

    private KeeperExperiment() {}

    static void run(MeasuredSystem system, BenchOptions options, Report report) throws IOException {
        List<Side> sides = List.of(side("with", system.directory()), side("without", system.mountWithoutKeeper()));
        Comparison comparison = new Comparison("with a keeper and without", sides, report);
        int files = options.files(1_000, 5_000);
        Comparison.Work create = directory -> {
            double rate = SmallFiles.write(directory, files);
            // The background flush of this mount must not slow down the other one.
            Transfer.upload(directory.resolve("synced"), 4096, 4096);
            return rate;
        };
        comparison.repeat(WARM_UP_ROUNDS, () -> comparison.onEach("warming up", side -> create.rate(side.directory())));
        // The difference is small, so it needs many rounds.
        comparison.repeat(
                options.rounds(4, 18),
                () -> comparison.measure("create", "create, write, close files of 4 KiB", "files/s", create));
    }

    /** Each mount has its own directory, so that the mounts do not compete for a lease. */
    private static Side side(String name, Path mount) throws IOException {
        return new Side.Existing(name, Files.createDirectory(mount.resolve(name)));
    }
}
