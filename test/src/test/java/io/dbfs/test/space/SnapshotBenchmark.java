package io.dbfs.test.space;

import static io.dbfs.test.space.MeasuredSystem.NANOS_PER_MILLI;
import static io.dbfs.test.space.MeasuredSystem.nanos;
import static io.dbfs.test.space.MeasuredSystem.print;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.common.Progress;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.proto.Snapshot;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.MetricsClient;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Measures what snapshots cost. It is run by scripts/benchmarks/snapshots. */
final class SnapshotBenchmark {
    private static final int BLOCK_BYTES = 4096;
    private static final int FILE_BLOCKS = 16_384;

    private final MeasuredSystem measured;
    private final AdminClient admin;
    private final SplittableRandom random = new SplittableRandom(1);
    private int files;

    private SnapshotBenchmark(MeasuredSystem measured) {
        this.measured = measured;
        this.admin = measured.admin;
        measured.start();
    }

    public static void main(String[] arguments) throws Exception {
        Path launcher = Path.of(arguments[0]);
        Path data = Path.of(arguments[1]);
        List<String> experiments = List.of(arguments).subList(2, arguments.length);
        try (MeasuredSystem system = new MeasuredSystem(launcher, data.resolve("one"), 1, 3)) {
            SnapshotBenchmark one = new SnapshotBenchmark(system);
            for (String experiment : experiments) {
                switch (experiment) {
                    case "pause" -> one.pause("1 cluster");
                    case "rates" -> one.rates();
                    case "listing" -> one.listing();
                    default -> one.commits();
                }
                one.deleteSnapshots();
            }
        }
        if (experiments.contains("pause")) {
            try (MeasuredSystem system = new MeasuredSystem(launcher, data.resolve("eight"), 8, 1)) {
                new SnapshotBenchmark(system).pause("8 clusters of one node");
            }
        }
    }

    /** A program syncs small writes without interruption. Its longest call is recorded during each snapshot, and as long after it. */
    private void pause(String label) throws Exception {
        AtomicLong longest = new AtomicLong();
        AtomicBoolean stopping = new AtomicBoolean();
        long[] during = new long[100];
        long[] between = new long[during.length];
        try (FileChannel file = newFile()) {
            FutureTask<Boolean> writer = new FutureTask<>(() -> {
                while (!stopping.get()) {
                    longest.accumulateAndGet(nanos(() -> overwrite(file)), Math::max);
                }
                return true;
            });
            new Thread(writer).start();
            for (int round = -100; round < during.length; round++) {
                longest.set(0);
                long took = nanos(() -> {
                    snapshot();
                    Polling.pause(Duration.ofMillis(50));
                });
                during[Math.max(0, round)] = longest.getAndSet(0);
                Polling.pause(Duration.ofNanos(took));
                between[Math.max(0, round)] = longest.get();
            }
            stopping.set(true);
            writer.get();
        }
        Arrays.sort(during);
        Arrays.sort(between);
        print(
                "pause, %s: median %.1f ms, 99th percentile %.1f ms; without a snapshot %.1f ms and %.1f ms",
                label,
                during[49] / NANOS_PER_MILLI,
                during[98] / NANOS_PER_MILLI,
                between[49] / NANOS_PER_MILLI,
                between[98] / NANOS_PER_MILLI);
    }

    private void rates() throws IOException {
        MeasuredSystem.Step renew = () -> {
            deleteSnapshots();
            snapshot();
        };
        try (FileChannel file = newFile()) {
            MeasuredSystem.compare(
                    "synced overwrites after a snapshot", this::deleteSnapshots, renew, () -> overwrite(file));
        }
        MeasuredSystem.compare(
                "creates after a snapshot", this::deleteSnapshots, renew, measured.creating(measured.mount.path()));
    }

    private void listing() throws IOException {
        Path directory = Files.createDirectory(measured.mount.path().resolve("listed"));
        for (int number = 0; number < 1000; number++) {
            Files.writeString(directory.resolve("f" + number), "created");
            Files.writeString(directory.resolve("changing"), "version " + number);
            admin.snapshots().create(Optional.of("s" + number));
        }
        for (String path : List.of(".snapshots", ".snapshots/s0", ".snapshots/s999", ".")) {
            print(
                    "ls -l %s with 1,000 snapshots: %.0f ms",
                    path, nanos(() -> Shell.run(directory, "ls -l " + path + " > /dev/null")) / NANOS_PER_MILLI);
        }
    }

    private void commits() throws IOException, GeneralSecurityException {
        MetricsClient client =
                new MetricsClient(Credentials.load(new SecurityDirectory(measured.security).of(Role.ADMIN)));
        for (int count : List.of(1000, 1_000_000)) {
            measured.fill(count);
            long[] commits = new long[9];
            long[] times = new long[commits.length];
            for (int round = 0; round < commits.length; round++) {
                long before = proposals(client);
                times[round] = nanos(this::snapshot);
                commits[round] = proposals(client) - before;
            }
            Arrays.sort(commits);
            Arrays.sort(times);
            print(
                    "a snapshot of %,d inodes: %d commits in all groups, %.0f ms (medians)",
                    admin.statusFromLeader().getInodes(), commits[4], times[4] / NANOS_PER_MILLI);
        }
    }

    private long proposals(MetricsClient client) throws IOException {
        long sum = 0;
        for (String address : measured.system.metrics()) {
            sum += client.fetch(address)
                    .lines()
                    .filter(line -> line.startsWith("dbfs_raft_commit_seconds_count"))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
        return sum;
    }

    private FileChannel newFile() throws IOException {
        Path path = Files.write(measured.mount.path().resolve("file" + ++files), new byte[FILE_BLOCKS * BLOCK_BYTES]);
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

    private void deleteSnapshots() {
        admin.snapshots()
                .delete(
                        admin.snapshots().snapshots().stream()
                                .map(Snapshot::getName)
                                .toList(),
                        false,
                        Progress.SILENT);
        Await.until(
                "the history is gone",
                Duration.ofMinutes(5),
                () -> admin.snapshots().list().held().metadataBytes() == 0);
    }
}
