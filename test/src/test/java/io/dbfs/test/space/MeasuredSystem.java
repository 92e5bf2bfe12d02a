package io.dbfs.test.space;

import com.google.errorprone.annotations.FormatMethod;
import io.dbfs.admin.AdminClient;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.Health;
import io.dbfs.test.bench.Fill;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsLauncher;
import io.dbfs.test.harness.LoopbackSystem;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.TestSecurity;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Server processes with TLS and one mount with directory leases, for benchmarks. */
final class MeasuredSystem implements AutoCloseable {
    static final double NANOS_PER_MILLI = 1e6;

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final int PAIRS = 5;

    final Path home;
    final LoopbackSystem system;
    final MountProcess mount;
    final AdminClient admin;
    final Path security;
    private long directories;

    interface Step {
        void run() throws IOException;
    }

    MeasuredSystem(Path launcher, Path home, int clusters, int nodes) throws IOException {
        this.home = Files.createDirectory(home);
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

    /** Returns a step that creates a small file, in a new subdirectory for each thousand. */
    Step creating(Path parent) {
        Path[] directory = new Path[1];
        long[] files = new long[1];
        byte[] contents = new byte[100];
        return () -> {
            if (files[0]++ % 1000 == 0) {
                directory[0] = Files.createDirectory(parent.resolve("d" + ++directories));
            }
            Files.write(directory[0].resolve("f" + files[0]), contents);
        };
    }

    /** Creates files until the system has this many inodes. */
    void fill(long inodes) throws IOException {
        long missing = Math.max(1, inodes - admin.statusFromLeader().getInodes());
        Fill.main(new String[] {
            String.join(",", system.supernodeAddresses()), security.toString(), "fill" + inodes, Long.toString(missing)
        });
    }

    /** Prints the rate of a step after one preparation, divided by that after another. */
    static void compare(String label, Step without, Step with, Step step) throws IOException {
        count(step);
        double[] ratios = new double[PAIRS];
        for (int pair = 0; pair < PAIRS; pair++) {
            long[] counts = new long[2];
            // The order alternates, so that a trend favors neither side.
            for (int side : pair % 2 == 0 ? List.of(0, 1) : List.of(1, 0)) {
                (side == 0 ? without : with).run();
                counts[side] = count(step);
            }
            ratios[pair] = (double) counts[1] / counts[0];
        }
        Arrays.sort(ratios);
        print("%s: %.2f of the rate without (%.2f to %.2f)", label, ratios[PAIRS / 2], ratios[0], ratios[PAIRS - 1]);
    }

    void start() {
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

    private static long count(Step step) throws IOException {
        long count = 0;
        for (long end = System.nanoTime() + WINDOW_NANOS; System.nanoTime() < end; count++) {
            step.run();
        }
        return count;
    }

    static long nanos(Step step) throws IOException {
        long began = System.nanoTime();
        step.run();
        return System.nanoTime() - began;
    }

    @FormatMethod
    static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    @Override
    public void close() {
        admin.close();
        mount.close();
        system.servers().forEach(ServerProcess::close);
    }
}
