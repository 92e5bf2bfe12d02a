package io.dbfs.bench;

import static io.dbfs.bench.FileWorkloads.large;

import io.dbfs.admin.connection.Polling;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.test.harness.LoopbackSystem.Server;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Compares a system that has a feature with one that does not. */
record OverheadExperiment(MeasuredSystem with, MeasuredSystem without, BenchOptions options, Report report) {
    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(5);

    void tls() throws IOException {
        Comparison comparison = warmUp("with TLS and without");
        long bytes = options.size(DataSize.mebibytes(100), DataSize.GIBIBYTE).bytes();
        int operations = options.operations(1_000, 5_000);
        int files = options.files(1_000, 5_000);
        comparison.repeat(options.rounds(3, 3), () -> {
            comparison.measureWithCpu(
                    "write",
                    "write a large file, fsync",
                    "MB",
                    bytes / 1e6,
                    directory -> Transfer.upload(large(directory), bytes));
            comparison.emptyCaches();
            comparison.measureWithCpu(
                    "read",
                    "read it, cold",
                    "MB",
                    bytes / 1e6,
                    directory -> Transfer.download(large(directory), bytes));
            comparison.measureWithCpu(
                    "overwrite",
                    "overwrite 4 KiB at random, fsync each",
                    "ops",
                    operations,
                    directory -> RandomAccess.overwriteAndSyncAll(large(directory), operations));
            comparison.measureWithCpu(
                    "create", "create empty files", "ops", files, directory -> SmallFiles.create(directory, files));
        });
        Report.Rate row = comparison.row("connections", "idle connections in a MiB of a node", "1/MiB");
        for (MeasuredSystem system : List.of(with, without)) {
            row.of(system.name()).add(connectionsPerMebibyte(system, options.quick ? 1_000 : 10_000));
        }
    }

    void metrics() throws IOException {
        Comparison comparison = warmUp("with metrics and without");
        int files = options.files(2_000, 20_000);
        BenchSteps.Action scrape = () -> {
            with.scrape();
            Polling.pause(SCRAPE_INTERVAL);
        };
        BenchSteps.Action round = () -> {
            comparison.measureWithCpu(
                    "create", "create files of 4 KiB", "files", files, directory -> SmallFiles.write(directory, files));
            comparison.emptyCaches();
            comparison.measureWithCpu(
                    "read",
                    "read files of 4 KiB, cold",
                    "files",
                    files,
                    directory -> SmallFiles.read(directory, files));
        };
        // The difference is small, so it needs many rounds.
        BenchSteps.whileRepeating(scrape, () -> comparison.repeat(options.rounds(3, 15), round));
    }

    private Comparison warmUp(String suite) throws IOException {
        Comparison comparison = new Comparison(suite, List.of(with, without), report);
        new FileWorkloads(comparison, options).warmUp();
        return comparison;
    }

    /** Opens many connections to a node, as many mounts would, and measures the growth of its memory. */
    private static double connectionsPerMebibyte(MeasuredSystem measured, int connections) throws IOException {
        Server node = measured.system.nodes().get(0);
        TransportSecurity security = measured.security(Role.MOUNT);
        List<WireConnection> open = new ArrayList<>();
        double before = BenchHost.residentMebibytes(node.process().pid());
        try {
            for (int i = 0; i < connections; i++) {
                open.add(WireConnection.connect(HostPort.parse(node.wire()).resolve(), WireKind.CHUNKS, security));
            }
            double growth = BenchHost.residentMebibytes(node.process().pid()) - before;
            return growth > 0 ? connections / growth : Double.NaN;
        } finally {
            for (WireConnection connection : open) {
                connection.close();
            }
        }
    }
}
