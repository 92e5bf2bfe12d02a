package io.dbfs.bench;

import io.dbfs.admin.connection.Polling;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/** Measures storage processes with several disks. Each of the three processes counts as a host. */
record DisksExperiment(Starter starter, Workspace workspace, BenchOptions options, Report report) {
    private static final List<String> HOSTS = List.of("node1", "node2", "node3");
    private static final int FURTHER_DISKS = 7;

    interface Starter {
        MeasuredSystem start(String name, MeasuredSystem.Disks disks) throws IOException;
    }

    void many() throws IOException {
        MeasuredSystem eight = start("8 disks", workspace.newDirectory(), FURTHER_DISKS, "ssd", "");
        MeasuredSystem one = start("1 disk", workspace.newDirectory(), 0, "ssd", "");
        measureIdle("after the start", List.of(eight, one));
        compare("eight disks and one", List.of(eight, one));
        measureIdle("after the workloads", List.of(eight, one));
        report.note(
                "Memory for each further disk: %.1f MiB",
                (mebibytes(eight, "node") - mebibytes(one, "node")) / FURTHER_DISKS);
    }

    void slow(Path script) throws IOException {
        Path disks = workspace.newDirectory();
        for (String host : HOSTS) {
            String disk = disks.resolve(host).toString();
            Closeable unmount = () -> BenchHost.run(script.toString(), "unmount", disk);
            workspace.own(unmount);
            report.note("%s: %s", host, BenchHost.run(BenchHost.onHostNetwork(script.toString(), "mount", disk)));
        }
        compare(
                "slow and fast disks",
                List.of(
                        start("slow", disks, 1, "hdd", "chunks: false"),
                        start("fast", workspace.newDirectory(), 1, "ssd", "chunks: false")));
    }

    private MeasuredSystem start(String name, Path parent, int further, String diskClass, String extra)
            throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String host : HOSTS) {
            StringJoiner disks = new StringJoiner(", ", "disks: [", "]").setEmptyValue("");
            for (int number = 1; number <= further; number++) {
                Path disk = parent.resolve(host).resolve("disk" + number);
                MeasuredSystem.markDisk(disk);
                disks.add("'%s-disk%d=%s:%s'".formatted(host, number, diskClass, disk));
            }
            settings.put(host, String.join("\n", "host: " + host, disks.toString(), extra));
        }
        return starter.start(
                name, new MeasuredSystem.Disks(further, host -> Objects.requireNonNull(settings.get(host))));
    }

    private void compare(String suite, List<Side> sides) throws IOException {
        Comparison comparison = new Comparison(suite, sides, report);
        new FileWorkloads(comparison, options).warmUp();
        int count = options.operations(500, 2_000);
        comparison.repeat(options.rounds(3, 5), () -> {
            comparison.onEach(
                    "preparing a file",
                    side -> Transfer.upload(
                            FileWorkloads.large(side.directory()),
                            DataSize.mebibytes(64).bytes()));
            comparison.measureWithCpu(
                    "overwrite",
                    "overwrite 4 KiB at random, fsync each",
                    "ops",
                    count,
                    directory -> RandomAccess.overwriteAndSyncAll(FileWorkloads.large(directory), count));
            comparison.measureWithCpu(
                    "create",
                    "write a new file, fsync",
                    "files",
                    count,
                    directory -> count
                            / BenchSteps.inParallel(
                                    1,
                                    thread -> SmallFiles.writeAndSync(
                                            Files.createTempDirectory(directory, "synced"), count)));
        });
    }

    /** A host with all roles is taken to be an average supernode process, an average storage process and the mount. */
    private void measureIdle(String when, List<MeasuredSystem> systems) throws IOException {
        Duration period = Duration.ofSeconds(options.quick ? 10 : 60);
        BenchSteps.run("waiting for background work", () -> Polling.pause(period));
        double[] before = new double[systems.size()];
        for (int i = 0; i < before.length; i++) {
            before[i] = ofHost(systems.get(i), BenchHost::cpuSeconds);
        }
        BenchSteps.run("idle " + when, () -> Polling.pause(period));
        for (int i = 0; i < before.length; i++) {
            MeasuredSystem system = systems.get(i);
            report.note(
                    "An idle host with %s, %s: %.1f %% of a core, %.0f MiB",
                    system.name(),
                    when,
                    100 * (ofHost(system, BenchHost::cpuSeconds) - before[i]) / period.toSeconds(),
                    ofHost(system, BenchHost::residentMebibytes));
        }
    }

    private interface Figure {
        double of(long process) throws IOException;
    }

    private static double mebibytes(Side side, String role) throws IOException {
        return average(side, role, BenchHost::residentMebibytes);
    }

    private static double ofHost(Side side, Figure figure) throws IOException {
        return average(side, "supernode", figure) + average(side, "node", figure) + average(side, "mount", figure);
    }

    private static double average(Side side, String role, Figure figure) throws IOException {
        DoubleSummaryStatistics values = new DoubleSummaryStatistics();
        for (Map.Entry<String, Long> process : side.processes().entrySet()) {
            if (process.getKey().startsWith(role)) {
                values.accept(figure.of(process.getValue()));
            }
        }
        return values.getAverage();
    }
}
