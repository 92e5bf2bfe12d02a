package io.dbfs.supernode.encryption;

import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.DirectoryProtection;
import io.dbfs.proto.DirectoryStatus;
import io.dbfs.proto.EncryptionRecord;
import io.dbfs.proto.EncryptionStatus;
import io.dbfs.proto.NodeKeysRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The recent reports of all data directories, which only the leader receives. Thread-safe. */
public final class DirectoryReports {
    private static final long LIFETIME_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int REPORTS_MAX = 10_000;

    private final LongSupplier nanoTime;
    private final Map<String, Report> reports = new TreeMap<>();

    private record Report(DirectoryStatus directory, long atNanos) {}

    public DirectoryReports(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void add(DirectoryStatus directory) {
        if (reports.size() >= REPORTS_MAX) {
            expire();
        }
        if (reports.size() < REPORTS_MAX || reports.containsKey(directory.getMember())) {
            reports.put(directory.getMember(), new Report(directory, nanoTime.getAsLong()));
        }
    }

    private void expire() {
        long now = nanoTime.getAsLong();
        reports.values().removeIf(report -> now - report.atNanos() > LIFETIME_NANOS);
    }

    private synchronized List<DirectoryStatus> recent() {
        expire();
        return reports.values().stream().map(Report::directory).toList();
    }

    /** Whether encryption is enabled, and no server is known to store plaintext. */
    public boolean isEncrypted(SecurityReader security) {
        EncryptionRecord system = security.encryption();
        return !system.getRecoveryKey().isEmpty()
                && system.getConverting().isEmpty()
                && recent().stream()
                        .noneMatch(directory -> directory.getProtection() == DirectoryProtection.DIRECTORY_PLAIN);
    }

    public EncryptionStatus describe(SecurityReader security) {
        EncryptionRecord system = security.encryption();
        return EncryptionStatus.newBuilder()
                .setRecoveryKey(system.getRecoveryKey())
                .setGeneration(system.getGeneration())
                .setConverting(system.getConverting())
                .addAllDirectories(recent())
                .addAllRetiring(security.retiringNodeKeys().stream()
                        .map(NodeKeysRecord::getMember)
                        .toList())
                .build();
    }
}
