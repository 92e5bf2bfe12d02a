package io.dbfs.cluster.node;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DirectoryLabel;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.DiskFault;
import io.dbfs.proto.NodeReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one further disk in service. Its thread opens the disk, checks it every second, closes it after a failure so that it can be
 * unmounted, and tries again. No method accesses the disk, so none blocks if the disk hangs.
 */
final class DiskSupervisor {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSupervisor.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RETRY_MIN = Duration.ofSeconds(2);

    /** The delay doubles with each failure in service, so that an unreliable disk is soon declared dead and stays so. */
    private static final Duration RETRY_MAX = Duration.ofMinutes(10);

    private static final int STABLE_CHECKS = 600;
    private static final int JOIN_CHECKS_MAX = 30;

    private final DiskConfig config;
    private final FurtherDisks.Setup setup;
    private final SharedParts shared;
    private final Supplier<Optional<Metrics>> metrics;
    private final DiskProbe probe;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private volatile DiskFacts facts;
    private volatile Optional<DiskNode> running = Optional.empty();
    private volatile NodeReport measured = NodeReport.getDefaultInstance();
    private volatile Optional<String> notJoined = Optional.empty();
    private volatile boolean hasServed;
    private volatile boolean hasLeft;
    private Duration backoff = RETRY_MIN;

    DiskSupervisor(
            DiskConfig config, FurtherDisks.Setup setup, SharedParts shared, Supplier<Optional<Metrics>> metrics) {
        this.config = config;
        this.setup = setup;
        this.shared = shared;
        this.metrics = metrics;
        probe = DiskProbe.of(setup.process().leading());
        facts = DiskFacts.newBuilder()
                .setPath(config.path().toString())
                .setChunksOnly(true)
                .build();
    }

    void start() {
        DaemonThreads.start(config.name() + "-disk", () -> {
            try {
                supervise();
            } finally {
                finished.complete(null);
            }
        });
    }

    private void supervise() {
        String logged = "";
        Duration delay = Duration.ZERO;
        while (pause(delay)) {
            measured = NodeReport.getDefaultInstance();
            delay = RETRY_MIN;
            try {
                if (!openAndServe()) {
                    hasLeft = true;
                    Uninterruptibles.awaitUninterruptibly(closing);
                }
            } catch (IOException | RuntimeException e) {
                String cause = DiskProbe.describe(e);
                probe.fail(cause);
                boolean wasOpen = measured.hasDisk();
                if (wasOpen || !cause.equals(logged)) {
                    LOG.warn("disk {} at {} is out of service: {}", config.name(), config.path(), cause);
                }
                LOG.debug("disk {} will be opened again", config.name(), e);
                logged = cause;
                if (wasOpen) {
                    delay = backoff;
                    backoff = Comparators.min(backoff.multipliedBy(2), RETRY_MAX);
                }
            }
        }
    }

    /** Returns false if the node has left its cluster. */
    private boolean openAndServe() throws IOException {
        probe.watch(() -> {
            DataDirectory.requireMounted(config.path());
            facts = DiskParts.examine(config).setChunksOnly(true).build();
        });
        try (DiskSource.Unlocked unlocked = setup.source().unlock(config, () -> closing.getCount() == 0);
                DataDirectory directory = lock(unlocked.directory())) {
            Path data = directory.path();
            DiskParts parts = DiskParts.open(
                    setup.process(),
                    config.name(),
                    data,
                    facts,
                    setup.statistics().forDisk(data),
                    probe);
            CompletableFuture<String> refused = new CompletableFuture<>();
            Acceptance acceptance = new Acceptance(
                    config.name(),
                    /* joins= */ true,
                    /* reports= */ false,
                    parts.identity(),
                    System::nanoTime,
                    refused::complete);
            try (DiskNode disk = new DiskNode(shared, parts, acceptance, Optional::empty)) {
                requireSameCluster(parts.identity().get());
                probe.check(data);
                hasServed |= parts.identity().accepted();
                disk.start();
                running = Optional.of(disk);
                serve(disk, directory, unlocked, refused);
                return !disk.node().hasLeft();
            } finally {
                running = Optional.empty();
                notJoined = Optional.empty();
                ownMetrics().ifPresent(Metrics::unregister);
            }
        }
    }

    private DataDirectory lock(Path data) throws IOException {
        // Opening a large disk may take long, so only this first write has a time limit.
        probe.watch(() -> {
            DataDirectory.requireMounted(config.path());
            Files.setLastModifiedTime(data, FileTime.from(InstantSource.system().instant()));
            DurableFiles.sync(data);
        });
        return DataDirectory.open(data, "node", shared.self().cluster());
    }

    /** A disk of another system must not answer requests for its node ID, which is also in use here. */
    private void requireSameCluster(NodeIdentity.Joined disk) throws IOException {
        String own = shared.contact().clusterUuid();
        if (SystemIdentity.conflict(own, disk.clusterUuid())) {
            throw new DataDirectoryException(
                    "it belongs to cluster " + disk.clusterUuid() + " (expected: " + own + "); mount the right disk");
        }
    }

    private void serve(
            DiskNode disk, DataDirectory directory, DiskSource.Unlocked unlocked, CompletableFuture<String> refused)
            throws IOException {
        boolean isAdopted = false;
        boolean isDescribed = false;
        for (long checks = 1; pause(CHECK_INTERVAL) && !disk.node().hasLeft(); checks++) {
            probe.watch(() -> measured = disk.measure());
            probe.check(directory.path());
            if (refused.isDone()) {
                throw new DataDirectoryException(refused.join());
            }
            if (!isAdopted && disk.node().joined().isDone()) {
                adopt(directory);
                isAdopted = true;
            }
            if (!isDescribed && ownMetrics().isPresent()) {
                ownMetrics().ifPresent(disk::describe);
                isDescribed = true;
            }
            notJoined = measured.getNodeId() == 0 && checks > JOIN_CHECKS_MAX
                    ? Optional.of("it cannot join: " + disk.node().trouble())
                    : Optional.empty();
            if (checks == STABLE_CHECKS) {
                backoff = RETRY_MIN;
            }
            if (unlocked.needsRestart().getAsBoolean()) {
                disk.announceStop().join();
                return;
            }
        }
    }

    /** The leader accepts a disk that had its own process only after its replica has left the Raft group. */
    private void adopt(DataDirectory directory) throws IOException {
        hasServed = true;
        FileTrees.delete(directory.resolve("state"));
        FileTrees.delete(directory.resolve("raft"));
        directory.requireFeatureLevel(FeatureLevel.RELEASE_0_4);
        if (!shared.system().id().isEmpty()) {
            DirectoryLabel.SYSTEM.write(directory.path(), shared.system().id());
        }
    }

    private Optional<Metrics> ownMetrics() {
        return metrics.get().map(all -> all.with("disk", config.name()));
    }

    /** Returns false once the disk is to be closed. */
    private boolean pause(Duration time) {
        return !Uninterruptibles.awaitUninterruptibly(closing, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Whether the disk is known to have been a node of the cluster. */
    boolean hasServed() {
        return hasServed;
    }

    /** Whether the disk is a node of the cluster again, or has been decommissioned. */
    boolean hasRejoined() {
        return hasLeft || running.filter(disk -> disk.node().joined().isDone()).isPresent();
    }

    Optional<DiskFault> fault() {
        return probe.fault()
                .or(() -> notJoined)
                .map(cause -> DiskFault.newBuilder()
                        .setNode(config.name())
                        .setDisk(facts)
                        .setCause(cause)
                        .build());
    }

    /** Returns the next report for the supernode, if the disk is in service. */
    Optional<NodeReport> report() {
        NodeReport last = measured;
        return running.filter(disk -> disk.isReported() && last.getNodeId() != 0)
                .map(disk -> disk.complete(last).build());
    }

    void beatSoon() {
        running.ifPresent(DiskNode::beatSoon);
    }

    CompletableFuture<Void> announceStop() {
        return running.map(DiskNode::announceStop).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Starts to close the disk. The result completes when nothing uses it. */
    CompletableFuture<Void> close() {
        closing.countDown();
        return finished;
    }

    boolean isClosed() {
        return finished.isDone();
    }
}
