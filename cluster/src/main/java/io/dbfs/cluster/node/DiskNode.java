package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.BackgroundBandwidth;
import io.dbfs.cluster.chunk.ChunkCopier;
import io.dbfs.cluster.chunk.ChunkIo;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.CopyVerifier;
import io.dbfs.cluster.chunk.ScrubService;
import io.dbfs.cluster.chunk.Scrubber;
import io.dbfs.cluster.chunk.ServedDisk;
import io.dbfs.cluster.chunk.store.ChunkUsage;
import io.dbfs.common.Version;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.NodeReport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs one disk as a node of the cluster: it serves the chunks, sends heartbeats, and does the assigned work. Thread-safe. */
final class DiskNode implements AutoCloseable {
    /** Timeout for copying one MiB. */
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(10);

    private final SharedParts shared;
    private final DiskParts parts;
    private final DiskThreads threads;
    private final HeartbeatReport report = new HeartbeatReport();
    private final ServedDisk served;
    private final StorageNode node;
    private volatile boolean stopping;

    /** {@code mirror} returns what the process still has to copy from another cluster. */
    DiskNode(SharedParts shared, DiskParts parts, Acceptance acceptance, Supplier<Optional<MirrorLag>> mirror) {
        this.shared = shared;
        this.parts = parts;
        threads = new DiskThreads(parts.name());
        boolean isFurther = parts.facts().getChunksOnly();
        served = new ServedDisk(
                parts.identity()::nodeId,
                parts.store(),
                isFurther ? ChunkServiceOptions.ofFurtherDisk() : ChunkServiceOptions.defaults(),
                report::damaged,
                parts.probe()::inService);
        JoinRequest self = JoinRequest.newBuilder()
                .setName(parts.name())
                .setAddress(shared.address().api())
                .setRaftAddress(isFurther ? "" : shared.address().raft())
                .setHost(shared.self().domain().host())
                .setKnownLevel(FeatureLevel.NEWEST)
                .build();
        node = new StorageNode(
                shared,
                parts,
                self,
                report,
                tasks(),
                new TaskReport(parts.background(), mirror, InstantSource.system()),
                acceptance);
    }

    private NodeTasks tasks() {
        BackgroundBandwidth bandwidth = parts.background().bandwidth();
        return new NodeTasks(
                parts,
                new CopyTasks(
                        new ChunkCopier(parts.store(), shared.wire(), COPY_TIMEOUT),
                        shared.stripes()::write,
                        parts.background(),
                        report,
                        threads.copies,
                        this::beatSoon),
                new Compactor(
                        shared.leader(),
                        new ChunkIo(shared.wire(), bandwidth::charge),
                        bandwidth,
                        shared.compactionParts()),
                shared.leader(),
                report,
                threads.upkeep,
                this::beatSoon);
    }

    void start() {
        BackgroundParts background = parts.background();
        shared.scrubs()
                .add(
                        served,
                        new ScrubService.Target(
                                background.scrubbed(),
                                new CopyVerifier(parts.store(), report, background.scrubbed()),
                                background.bandwidth()::charge,
                                threads.upkeep));
        shared.served().add(served);
        NodeThreads.everySecond(threads.beats, "heartbeat", () -> {
            beat();
            background
                    .bandwidth()
                    .setLoad(Math.max(node.load().getCpu(), node.load().getDiskBusy()));
        });
        Scrubber scrubber = new Scrubber(
                parts.store(),
                report,
                background.scrubbed(),
                background.bandwidth(),
                background.scrubInterval(),
                InstantSource.system());
        NodeThreads.everySecond(threads.scrub, "scrub", () -> {
            if (parts.probe().inService()) {
                scrubber.tick();
            }
        });
    }

    /** A disk that is out of service sends no heartbeats, so the leader treats it like any unreachable node. */
    private void beat() {
        if (parts.probe().inService()) {
            node.beat();
        }
    }

    void beatSoon() {
        NodeThreads.soon(threads.beats, "heartbeat", this::beat);
    }

    StorageNode node() {
        return node;
    }

    DiskParts parts() {
        return parts;
    }

    /** Whether the supernode should count this node once it has an ID. Does not access the disk. */
    boolean isReported() {
        return !node.hasLeft() && !node.isDuplicate() && parts.probe().inService();
    }

    /** Returns the part of a report to the supernode that needs access to the disk. */
    NodeReport measure() {
        NodeIdentity.Joined joined = parts.identity().get();
        ChunkUsage usage = parts.store().usage();
        BackgroundParts background = parts.background();
        return NodeReport.newBuilder()
                .setCluster(shared.self().cluster())
                .setClusterUuid(joined.clusterUuid())
                .setNodeId(joined.nodeId())
                .setNodeName(parts.name())
                .setAddress(shared.address().api())
                .setDisk(parts.facts())
                .setLoad(node.load())
                .setVersion(Version.current())
                .setUsableFreeBytes(usage.usableFreeBytes())
                .setChunkBytes(usage.bytes())
                .setFilesystem(parts.store().filesystem())
                .setSystemId(shared.system().id())
                .setHoldsFiles(node.mayHoldFiles())
                .setKnownLevel(FeatureLevel.NEWEST)
                .setStorage(background
                        .scrubbed()
                        .figures(
                                background.scrubInterval(),
                                InstantSource.system().instant())
                        .setSyncMicros(parts.store().syncTime().toNanos() / 1000))
                .build();
    }

    /** Completes the result of {@link #measure} just before it is sent. */
    NodeReport.Builder complete(NodeReport measured) {
        return measured.toBuilder()
                .setStopping(stopping)
                .setActivity(served.traffic().next());
    }

    void describe(Metrics metrics) {
        Metrics available = metrics.onlyWhile(parts.probe()::inService);
        served.describe(available);
        parts.background().describe(available);
        available.gauge(
                "dbfs_host_disk_busy_ratio",
                "Utilization of the node's disk, from 0 to 1.",
                () -> node.load().getDiskBusy());
    }

    /** Announces a planned stop, which takes a few seconds at most. The repair of a failed disk is not postponed. */
    CompletableFuture<Void> announceStop() {
        stopping = true;
        return parts.probe().inService()
                ? CompletableFuture.runAsync(
                        () -> node.announceStop(threads.beats),
                        task -> DaemonThreads.start(parts.name() + "-stop", task))
                : CompletableFuture.completedFuture(null);
    }

    /** A further disk may be opened again in this process, so nothing of its earlier work must still be running then. */
    @Override
    public void close() {
        shared.served().remove(served);
        shared.scrubs().remove(served);
        parts.background().bandwidth().close();
        threads.close();
        if (parts.facts().getChunksOnly()) {
            threads.awaitTermination();
            served.quiesce();
        }
        parts.store().close();
    }
}
