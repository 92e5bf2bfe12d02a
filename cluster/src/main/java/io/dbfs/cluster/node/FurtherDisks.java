package io.dbfs.cluster.node;

import io.dbfs.common.metrics.Metrics;
import io.dbfs.proto.DiskFault;
import io.dbfs.proto.NodeReport;
import io.dbfs.support.host.OshiHostStatistics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The disks that a process serves besides its data directory. No method accesses a disk. Thread-safe. */
final class FurtherDisks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FurtherDisks.class);
    private static final long CLOSE_SECONDS = 20;

    /** A disk also counts as failed while it waits for its key, which it gets soon after the supernode responds. */
    private static final Duration FAILED_DISK_WAIT = Duration.ofSeconds(30);

    private final Optional<Setup> setup;
    private final Map<DiskConfig, DiskSupervisor> disks = new ConcurrentHashMap<>();
    private volatile Optional<Metrics> metrics = Optional.empty();
    private boolean closed;

    /**
     * What is needed to open further disks.
     *
     * @param dataFault why the data directory of the process could not be opened, if so
     */
    record Setup(NodeConfig process, DiskSource source, OshiHostStatistics statistics, Optional<DiskFault> dataFault) {}

    /** A process without persistent state has no setup. */
    FurtherDisks(Optional<Setup> setup) {
        this.setup = setup;
    }

    List<DiskConfig> configured() {
        return setup.map(known -> known.source().disks()).orElse(List.of());
    }

    /** Opens the disks that were added to the configuration, and closes those that were removed from it. */
    synchronized void follow(SharedParts shared) {
        if (closed) {
            return;
        }
        List<DiskConfig> wanted = configured();
        disks.entrySet()
                .removeIf(disk -> wanted.contains(disk.getKey())
                        ? disk.getValue().isClosed()
                        : disk.getValue().close().isDone());
        for (DiskConfig disk : wanted) {
            // A changed entry waits until its predecessor is closed.
            if (disks.keySet().stream()
                    .noneMatch(open ->
                            open.name().equals(disk.name()) || open.path().equals(disk.path()))) {
                shared.served().expectSeveral();
                DiskSupervisor supervisor = new DiskSupervisor(disk, setup.orElseThrow(), shared, () -> metrics);
                disks.put(disk, supervisor);
                supervisor.start();
            }
        }
    }

    void describe(Metrics registry) {
        metrics = Optional.of(registry);
    }

    boolean haveServed() {
        return disks.values().stream().anyMatch(DiskSupervisor::hasServed);
    }

    /**
     * Whether no disk has to be waited for any longer.
     *
     * @param serving how long the process has been in service
     */
    boolean haveRejoined(Duration serving) {
        boolean skipsFailed = serving.compareTo(FAILED_DISK_WAIT) >= 0;
        return disks.values().stream()
                .allMatch(disk ->
                        disk.hasRejoined() || (skipsFailed && disk.fault().isPresent()));
    }

    Stream<DiskFault> faults() {
        return Stream.concat(
                setup.flatMap(Setup::dataFault).stream(),
                disks.values().stream().flatMap(disk -> disk.fault().stream()));
    }

    /** Returns one report for all disks that are in service, if there is any. */
    Optional<NodeReport.Builder> report() {
        List<NodeReport> reports =
                disks.values().stream().flatMap(disk -> disk.report().stream()).toList();
        return reports.stream()
                .findFirst()
                .map(first -> first.toBuilder().addAllSiblings(reports.subList(1, reports.size())));
    }

    void beatSoon() {
        disks.values().forEach(DiskSupervisor::beatSoon);
    }

    CompletableFuture<Void> announceStop() {
        return forAll(DiskSupervisor::announceStop);
    }

    private CompletableFuture<Void> forAll(Function<DiskSupervisor, CompletableFuture<Void>> action) {
        return CompletableFuture.allOf(disks.values().stream().map(action).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (!forAll(DiskSupervisor::close)
                .thenApply(done -> true)
                .completeOnTimeout(false, CLOSE_SECONDS, TimeUnit.SECONDS)
                .join()) {
            LOG.warn("a disk is not responding, and was not closed");
        }
    }
}
