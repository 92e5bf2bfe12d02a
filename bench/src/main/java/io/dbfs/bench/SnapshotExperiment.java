package io.dbfs.bench;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.proto.Snapshot;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.DoubleAccumulator;

/** Measures what snapshots cost. */
final class SnapshotExperiment {
    private static final int BLOCK_BYTES = 4096;
    private static final int FILE_BLOCKS = 16_384;
    private static final int PAUSE_ROUNDS = 100;
    private static final int COMMIT_ROUNDS = 9;

    private final MeasuredSystem measured;
    private final AdminClient admin;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Report report;

    SnapshotExperiment(MeasuredSystem measured, Report report) {
        this.measured = measured;
        this.admin = measured.admin;
        this.report = report;
    }

    /** A program syncs small writes without interruption. Its longest call is recorded during each snapshot, and as long after it. */
    void pause(String label) throws IOException {
        DoubleAccumulator longest = new DoubleAccumulator(Math::max, 0);
        Samples during = new Samples();
        Samples between = new Samples();
        try (FileChannel file = newFile()) {
            BenchSteps.whileRepeating(() -> longest.accumulate(Pace.millis(() -> overwrite(file))), () -> {
                // The first pass warms up.
                samplePauses(longest, new Samples(), new Samples());
                samplePauses(longest, during, between);
            });
        }
        report.note(
                "pause, %s: median %.1f ms, 99th percentile %.1f ms; without a snapshot %.1f ms and %.1f ms",
                label, during.median(), during.quantile(0.99), between.median(), between.quantile(0.99));
    }

    private void samplePauses(DoubleAccumulator longest, Samples during, Samples between) {
        for (int round = 0; round < PAUSE_ROUNDS; round++) {
            long start = System.nanoTime();
            snapshot();
            Polling.pause(Duration.ofMillis(50));
            during.add(longest.getThenReset());
            Polling.pause(Duration.ofNanos(System.nanoTime() - start));
            between.add(longest.getThenReset());
        }
    }

    void rates(int rounds) throws IOException {
        BenchSteps.Action renew = () -> {
            deleteSnapshots();
            snapshot();
        };
        SettingComparison comparison =
                new SettingComparison("with a new snapshot and without", renew, this::deleteSnapshots, rounds, report);
        try (FileChannel file = newFile()) {
            comparison.measure("overwrite", "overwrite 4 KiB at random, fsync each", () -> overwrite(file));
        }
        comparison.measureCreates(measured.directory());
    }

    void listing() throws IOException {
        Path directory = Files.createDirectory(measured.directory().resolve("listed"));
        for (int number = 0; number < 1000; number++) {
            Files.writeString(directory.resolve("f" + number), "created");
            Files.writeString(directory.resolve("changing"), "version " + number);
            admin.snapshots().create(Optional.of("s" + number));
        }
        for (String path : List.of(".snapshots", ".snapshots/s0", ".snapshots/s999", ".")) {
            report.note(
                    "ls -l %s with 1,000 snapshots: %.0f ms",
                    path, Pace.millis(() -> Shell.run(directory, "ls -l " + path + " > /dev/null")));
        }
    }

    void commits(int files) throws IOException {
        for (int count : List.of(1000, files)) {
            measured.fill(count);
            Samples commits = new Samples();
            Samples millis = new Samples();
            for (int round = 0; round < COMMIT_ROUNDS; round++) {
                double before = totalCommits();
                millis.add(Pace.millis(this::snapshot));
                commits.add(totalCommits() - before);
            }
            report.note(
                    "a snapshot of %,d inodes: %.0f commits in all groups, %.0f ms (medians)",
                    admin.statusFromLeader().getInodes(), commits.median(), millis.median());
        }
    }

    private double totalCommits() throws IOException {
        return measured.scrape()
                .lines()
                .filter(line -> line.startsWith("dbfs_raft_commit_seconds_count"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private FileChannel newFile() throws IOException {
        Path path = Files.write(measured.directory().resolve("file"), new byte[FILE_BLOCKS * BLOCK_BYTES]);
        return FileChannel.open(path, StandardOpenOption.WRITE);
    }

    private void overwrite(FileChannel file) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        random.nextBytes(block);
        file.write(ByteBuffer.wrap(block), (long) random.nextInt(FILE_BLOCKS) * BLOCK_BYTES);
        file.force(false);
    }

    private void snapshot() {
        admin.snapshots().create(Optional.empty());
    }

    private void deleteSnapshots() throws IOException {
        admin.snapshots()
                .delete(admin.snapshots().snapshots().stream()
                        .map(Snapshot::getName)
                        .toList());
        MeasuredSystem.await(
                "the snapshots hold no metadata",
                () -> admin.snapshots().list().held().metadataBytes() == 0);
    }
}
