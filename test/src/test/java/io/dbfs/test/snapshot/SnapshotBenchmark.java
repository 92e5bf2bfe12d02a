package io.dbfs.test.snapshot;

import com.google.errorprone.annotations.FormatMethod;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.common.Progress;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.Health;
import io.dbfs.proto.Snapshot;
import io.dbfs.test.bench.Fill;
import io.dbfs.test.harness.DbfsLauncher;
import io.dbfs.test.harness.LoopbackSystem;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.dbfs.test.harness.TestSecurity;
import io.dbfs.testing.Await;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Measures what snapshots cost. It is run by scripts/benchmarks/snapshots. */
final class SnapshotBenchmark implements AutoCloseable {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int BLOCK_BYTES = 4096;
    private static final int FILE_BLOCKS = 16_384;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LoopbackSystem system;
    private final MountProcess mount;
    private final AdminClient admin;
    private final Path security;
    private final SplittableRandom random = new SplittableRandom(1);
    private long directories;

    private interface Step {
        void run() throws IOException;
    }

    private SnapshotBenchmark(Path launcher, Path home, int clusters, int nodes) throws IOException {
        security = home.resolve("security");
        TransportSecurity certificate =
                TestSecurity.create(security, Instant.now()).open(Role.ADMIN);
        system = new LoopbackSystem(
                home, DbfsLauncher.of(launcher), TestPorts::nextLoopback, Optional.of(security), true);
        system.addSupernodes(1, "console: off");
        for (int cluster = 1; cluster <= clusters; cluster++) {
            system.addCluster("c" + cluster + "-", nodes, nodes == 1 ? "replicas: 1\nmin_replicas: 1" : "");
        }
        mount = system.mount("mount", List.of());
        admin = new AdminClient(system.supernodeAddresses(), Duration.ofMinutes(2), certificate);
    }

    public static void main(String[] arguments) throws Exception {
        Path launcher = Path.of(arguments[0]);
        Path data = Path.of(arguments[1]);
        List<String> experiments = List.of(arguments).subList(2, arguments.length);
        try (SnapshotBenchmark one =
                new SnapshotBenchmark(launcher, Files.createDirectory(data.resolve("one")), 1, 3)) {
            one.start();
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
            try (SnapshotBenchmark eight =
                    new SnapshotBenchmark(launcher, Files.createDirectory(data.resolve("eight")), 8, 1)) {
                eight.start();
                eight.pause("8 clusters of one node");
            }
        }
    }

    private void start() {
        system.servers().forEach(ServerProcess::start);
        Await.until(
                "all nodes are healthy",
                Duration.ofMinutes(5),
                () -> admin.statusFromLeader().getClustersList().stream()
                                .filter(cluster -> !cluster.getLeader().isEmpty())
                                .flatMap(cluster -> cluster.getNodesList().stream())
                                .filter(node -> node.getHealth() == Health.HEALTHY)
                                .count()
                        == system.nodes().size());
        mount.start();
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
        try (FileChannel file = newFile()) {
            compare("synced overwrites", () -> overwrite(file));
        }
        Path[] directory = new Path[1];
        long[] files = new long[1];
        byte[] contents = new byte[100];
        compare("creates", () -> {
            if (files[0]++ % 1000 == 0) {
                directory[0] = Files.createDirectory(mount.path().resolve("d" + ++directories));
            }
            Files.write(directory[0].resolve("f" + files[0]), contents);
        });
    }

    private void compare(String label, Step step) throws IOException {
        count(step);
        double[] ratios = new double[5];
        for (int round = 0; round < ratios.length; round++) {
            long[] counts = new long[2];
            // The order alternates, so that a trend favors neither side.
            for (int side : round % 2 == 0 ? List.of(0, 1) : List.of(1, 0)) {
                deleteSnapshots();
                if (side == 1) {
                    snapshot();
                }
                counts[side] = count(step);
            }
            ratios[round] = (double) counts[1] / counts[0];
        }
        Arrays.sort(ratios);
        print("%s after a snapshot: %.2f of the rate without (%.2f to %.2f)", label, ratios[2], ratios[0], ratios[4]);
    }

    private static long count(Step step) throws IOException {
        long count = 0;
        for (long end = System.nanoTime() + WINDOW_NANOS; System.nanoTime() < end; count++) {
            step.run();
        }
        return count;
    }

    private void listing() throws IOException {
        Path directory = Files.createDirectory(mount.path().resolve("listed"));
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

    private void commits() throws IOException {
        for (int files : List.of(1000, 1_000_000)) {
            long missing = files - admin.statusFromLeader().getInodes();
            Fill.main(new String[] {
                String.join(",", system.supernodeAddresses()),
                security.toString(),
                "fill" + files,
                Long.toString(Math.max(1, missing))
            });
            long[] commits = new long[9];
            long[] times = new long[commits.length];
            for (int round = 0; round < commits.length; round++) {
                long before = proposals();
                times[round] = nanos(this::snapshot);
                commits[round] = proposals() - before;
            }
            Arrays.sort(commits);
            Arrays.sort(times);
            print(
                    "a snapshot of %,d inodes: %d commits in all groups, %.0f ms (medians)",
                    admin.statusFromLeader().getInodes(), commits[4], times[4] / NANOS_PER_MILLI);
        }
    }

    private long proposals() throws IOException {
        long sum = 0;
        for (String address : system.metrics()) {
            try (InputStream page =
                    URI.create("http://" + address + "/metrics").toURL().openStream()) {
                sum += new String(page.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("dbfs_raft_commit_seconds_count"))
                        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                        .sum();
            }
        }
        return sum;
    }

    private FileChannel newFile() throws IOException {
        Path path = Files.write(mount.path().resolve("file" + ++directories), new byte[FILE_BLOCKS * BLOCK_BYTES]);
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

    private static long nanos(Step step) throws IOException {
        long began = System.nanoTime();
        step.run();
        return System.nanoTime() - began;
    }

    @FormatMethod
    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    @Override
    public void close() {
        admin.close();
        mount.close();
        system.servers().forEach(ServerProcess::close);
    }
}
