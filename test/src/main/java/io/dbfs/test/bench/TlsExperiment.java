package io.dbfs.test.bench;

import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.wire.WireConnection;
import io.dbfs.rpc.wire.WireKind;
import io.dbfs.test.bench.report.BenchProgress;
import io.dbfs.test.bench.report.Report;
import io.dbfs.test.bench.report.Row;
import io.dbfs.test.bench.side.Deployment;
import io.dbfs.test.bench.workload.Metadata;
import io.dbfs.test.bench.workload.RandomAccess;
import io.dbfs.test.bench.workload.Transfer;
import io.dbfs.test.bench.workload.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What encryption costs: the same work on two systems in turn, one with certificates and TLS, one without. */
final class TlsExperiment {
    private static final String SUITE = "with TLS and without";
    private static final double MEGABYTE = 1e6;
    private static final int ROUNDS = 3;

    private final Deployment encrypted;
    private final Deployment plain;
    private final Report report;
    private final BenchProgress progress;
    private final long fileBytes;
    private final int operations;
    private final int connections;

    TlsExperiment(Deployment encrypted, Deployment plain, Report report, BenchProgress progress, boolean quick) {
        this.encrypted = encrypted;
        this.plain = plain;
        this.report = report;
        this.progress = progress;
        this.fileBytes = quick ? 100L << 20 : 1L << 30;
        this.operations = quick ? 1_000 : 5_000;
        this.connections = quick ? 1_000 : 10_000;
    }

    void run() throws IOException {
        report.nameColumns(SUITE, "TLS", "plain");
        SystemPair pair = new SystemPair(SUITE, encrypted, plain, ROUNDS, report, progress);
        double megabytes = fileBytes / MEGABYTE;
        pair.compare("write", "write a large file, fsync", "MB", megabytes, false, this::write);
        pair.compare("read", "read it, cold", "MB", megabytes, true, this::read);
        pair.compare(
                "overwrite",
                "overwrite 4 KiB at random, fsync each",
                "ops",
                operations,
                false,
                directory -> RandomAccess.overwriteAndSync(file(directory), operations));
        pair.compare("create", "create empty files", "ops", operations, false, this::create);
        report.add(new Row(
                SUITE,
                "connections",
                "idle connections in a MiB of a node",
                "1/MiB",
                perMebibyte(encrypted),
                perMebibyte(plain)));
    }

    private static Path file(Path directory) {
        return directory.resolve("large");
    }

    private double write(Path directory) throws IOException {
        return Transfer.upload(file(directory), fileBytes, Transfer.LARGE_REQUEST_BYTES);
    }

    private double read(Path directory) throws IOException {
        return Transfer.download(file(directory), fileBytes, Transfer.LARGE_REQUEST_BYTES);
    }

    private double create(Path parent) throws IOException {
        Path directory = Files.createDirectory(parent.resolve("created"));
        double rate = Metadata.create(directory, operations);
        Trees.empty(directory);
        Files.delete(directory);
        return rate;
    }

    /** Connects often to a node, as many mounts would, and compares the node's memory. */
    private double perMebibyte(Deployment system) throws IOException {
        progress.step(SUITE + ": " + connections + " connections");
        TransportSecurity security = SecurityDirectory.open(system.security(), Role.MOUNT);
        List<WireConnection> open = new ArrayList<>();
        double before = system.firstNodeMebibytes();
        try {
            for (int i = 0; i < connections; i++) {
                open.add(WireConnection.connect(
                        HostPort.parse(system.firstNodeWire()).resolve(), WireKind.CHUNKS, security));
            }
            return connections / (system.firstNodeMebibytes() - before);
        } finally {
            for (WireConnection connection : open) {
                connection.close();
            }
        }
    }
}
