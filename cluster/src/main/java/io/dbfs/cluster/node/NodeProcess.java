package io.dbfs.cluster.node;

import io.dbfs.cluster.capability.CapabilityGuard;
import io.dbfs.cluster.capability.LimitedCallers;
import io.dbfs.cluster.chunk.ChunkControlService;
import io.dbfs.cluster.chunk.ChunkIo;
import io.dbfs.cluster.chunk.ChunkService;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.ScrubService;
import io.dbfs.cluster.chunk.ServedDisks;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.erasure.StripeAccess;
import io.dbfs.cluster.erasure.WireShardIo;
import io.dbfs.cluster.leader.ClusterLeader;
import io.dbfs.cluster.leader.PackPorts;
import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.VoterPolicy;
import io.dbfs.cluster.mirror.LocalMirrorStore;
import io.dbfs.cluster.mirror.MirrorPorts;
import io.dbfs.cluster.mirror.MirrorWorker;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.DiskFault;
import io.dbfs.raft.StateScrub;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.RpcServer;
import io.dbfs.rpc.leader.GroupCalls;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires and runs a storage process: one API port, at most one replica of the metadata, and a node for each disk. */
final class NodeProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);

    private static final String MIRROR = "mirror of another cluster";
    private static final String REPORT = "report to the supernode";

    /** A client is waiting, and another replica can answer. */
    private static final Duration PACK_READ_TIMEOUT = Duration.ofSeconds(2);

    private final NodeParts parts;
    private final NodeThreads threads;
    private final Channels channels;
    private final ChunkService chunkService;
    private final RpcServer server;
    private final ServerAddress address;
    private final CapabilityKeys capabilityKeys = new CapabilityKeys(InstantSource.system());
    private final ClusterContact contact;
    private final FurtherDisks further;
    private final SupernodeRequests diskReports;
    private final Optional<FirstNode> first;
    private final Optional<ClusterLeader> leader;
    private final Optional<MirrorWorker> mirror;

    /** The node of the data directory. */
    private record FirstNode(DiskNode disk, FirstDiskGuard guard, Acceptance acceptance, Reporter reporter) {}

    /** Starts the server, the heartbeats and the reports. */
    NodeProcess(NodeParts parts) throws IOException {
        this.parts = parts;
        threads = new NodeThreads(parts.self().name());
        channels = new Channels(parts.wire().security());
        contact = new ClusterContact(
                parts.first().map(disk -> disk.identity().get().clusterUuid()).orElse(""),
                parts.further()
                        .filter(setup -> parts.first().isPresent())
                        .map(setup -> setup.process().dataDirectory()));
        further = new FurtherDisks(parts.further());
        ServedDisks served = new ServedDisks();
        ScrubService scrubs = new ScrubService(served, InstantSource.system());
        LimitedCallers limited = new LimitedCallers(capabilityKeys, contact::clusterUuid);
        chunkService = new ChunkService(
                served,
                channels.wire(),
                ChunkServiceOptions.defaults(),
                limited,
                parts.wire().requests());
        Optional<ContentsGroup> group = parts.group().map(ContentsGroup::new);
        Optional<LeaderAddresses> leaders = group.map(present ->
                new LeaderAddresses(present, this::ownAddress, parts.self().founders()));
        leader = group.flatMap(present -> leaders.map(known -> leader(present, known)));
        server = serve(served, scrubs, new CapabilityGuard(limited, (file, chunk) -> refers(group, file, chunk)));
        address = actualAddress();

        SupernodeRequests supernodes = new SupernodeRequests(channels, parts.supernodes());
        diskReports = new SupernodeRequests(channels, parts.supernodes());
        List<ApiLocator> locators = new ArrayList<>();
        leaders.ifPresent(local -> locators.add(() -> isReplicaUsable() ? local.leaderAddress() : Optional.empty()));
        parts.leader().ifPresent(locators::add);
        locators.add(supernodes.locatorOf(parts.self().cluster()));
        locators.add(contact::nextVoter);
        GroupCalls calls = ApiLocator.calls(channels, locators);
        StripeAccess stripes = stripes(calls, served);
        served.serve(stripes);
        SharedParts shared = new SharedParts(
                parts.self(),
                address,
                parts.wire().security().system(),
                channels.wire(),
                calls,
                contact,
                served,
                scrubs,
                stripes,
                threads.parts);
        mirror = group.map(present -> mirror(present, calls));
        first = parts.first().map(disk -> firstNode(shared, disk, group, supernodes));
        further.follow(shared);
        first.ifPresent(node -> beginFirst(node, supernodes, served));
        group.ifPresent(this::beginMetadata);
        NodeThreads.everySecond(threads.disks, "configuration of the disks", () -> further.follow(shared));
        NodeThreads.everySecond(threads.disks, REPORT, this::reportDisks);
    }

    private StripeAccess stripes(GroupCalls calls, ServedDisks served) {
        return new StripeAccess(
                new WireShardIo(
                        channels.wire(),
                        address.api(),
                        served,
                        bad -> calls.callOnce(ContentsGrpc.getReportBadReplicaMethod(), bad)),
                calls,
                contact::mayHaveShards,
                threads.packReads);
    }

    private boolean isReplicaUsable() {
        return parts.group().orElseThrow().leadership().leads()
                || (isInGroup() && firstParts().probe().inService());
    }

    /** Returns false if the leader has said that the replica of this process is not a member of the Raft group. */
    boolean isInGroup() {
        return !contact.isOutsideGroup();
    }

    /** As {@link NodeServer#hasRejoined}. */
    boolean hasRejoined() {
        // A process that has been outside the group only briefly may be about to enter it.
        boolean staysOutside = contact.isOutsideGroup() && contact.isOutdated();
        return first.flatMap(node -> node.acceptance().servingFor())
                        .filter(further::haveRejoined)
                        .isPresent()
                && (staysOutside
                        || parts.group().map(ReplicatedGroup::hasCaughtUp).orElse(true));
    }

    /** Only a process whose data directory is open has a replica. */
    private DiskParts firstParts() {
        return parts.first().orElseThrow();
    }

    private FirstNode firstNode(
            SharedParts shared, DiskParts storage, Optional<ContentsGroup> group, SupernodeRequests supernodes) {
        NodeDescription self = parts.self();
        FirstDiskGuard guard = new FirstDiskGuard(storage, further, parts.failed());
        Acceptance acceptance = new Acceptance(
                self.name(),
                !self.founders().contains(self.address()),
                !self.supernodes().isEmpty(),
                storage.identity(),
                System::nanoTime,
                guard::failed);
        DiskNode disk = new DiskNode(shared, storage, acceptance, () -> mirror.flatMap(MirrorWorker::lag));
        return new FirstNode(
                disk,
                guard,
                acceptance,
                new Reporter(
                        parts,
                        disk,
                        contact,
                        new MetadataRoles(group, leader, mirror),
                        supernodes,
                        acceptance,
                        capabilityKeys,
                        this::faults));
    }

    private List<DiskFault> faults() {
        return Stream.concat(first.flatMap(node -> node.guard().fault()).stream(), further.faults())
                .toList();
    }

    /** The further disks have their own report, because that of the first node depends on the data directory. */
    private void reportDisks() {
        try {
            further.report()
                    .ifPresent(report -> diskReports.refresh(
                            capabilityKeys,
                            diskReports.report(report.addAllFaults(faults()).build())));
        } catch (FsException e) {
            LOG.debug("the disks will be reported again: {}", e.getMessage());
        }
    }

    /** Handles a replica that cannot be opened again. */
    void replicaFailed(String cause) {
        first.orElseThrow().guard().failed(cause);
    }

    void describe(Metrics metrics) {
        server.describe(metrics);
        channels.describe(metrics);
        first.ifPresent(node -> {
            node.disk().describe(metrics);
            node.reporter().describe(metrics);
        });
        further.describe(metrics);
    }

    ServerAddress address() {
        return address;
    }

    StorageNode node() {
        return first.orElseThrow().disk().node();
    }

    /** As {@link Acceptance#listen}. The listener may block; that delays only reports to the supernode. */
    void listen(Consumer<String> status) {
        Consumer<String> relay = now -> NodeThreads.soon(threads.reports, "service status", () -> status.accept(now));
        first.ifPresent(node -> node.acceptance().listen(relay));
        CompletableFuture<Void> _ = first.map(node -> node.guard().abandoned())
                .orElseGet(
                        () -> CompletableFuture.completedFuture(faults().get(0).getCause()))
                .thenAccept(cause -> relay.accept("serving without its data directory: " + cause));
    }

    NodeThreads threads() {
        return threads;
    }

    /** The next membership change, if this node leads and one is due. */
    Optional<VoterPolicy.Change> memberChange() {
        return leader.flatMap(ClusterLeader::memberChange);
    }

    /** Transfers leadership and announces a planned stop. Blocks for a few seconds at most. */
    void announceStop() {
        parts.group().ifPresent(ReplicatedGroup::stepDown);
        CompletableFuture<Void> others = further.announceStop();
        NodeThreads.soon(threads.disks, REPORT, this::reportDisks);
        first.ifPresent(node -> {
            CompletableFuture<Void> announced = node.disk().announceStop();
            reportSoon(node);
            announced.join();
        });
        others.join();
    }

    private String ownAddress() {
        return address.api();
    }

    /** Only the leader can answer this. */
    private static boolean refers(Optional<ContentsGroup> group, InodeId file, ChunkId chunk) {
        return group.filter(ContentsGroup::leads)
                .orElseThrow(() -> new NotLeaderException(""))
                .readNow(view -> view.refers(file, chunk));
    }

    private ClusterLeader leader(ContentsGroup group, ApiLocator locator) {
        return new ClusterLeader(
                group,
                parts.settings(),
                locator,
                () -> firstParts().store().usage().usableFreeBytes() > 0,
                task -> NodeThreads.soon(threads.leader, "leadership", task),
                new PackPorts(
                        new ChunkIo(channels.wire(), firstParts().background().bandwidth()::charge, PACK_READ_TIMEOUT),
                        threads.packReads,
                        () -> firstParts().background().bandwidth().take(0)),
                TimeSource.SYSTEM,
                new SplittableRandom(),
                UUID::randomUUID,
                parts.wire().security().system()::id);
    }

    private RpcServer serve(ServedDisks served, ScrubService scrubs, CapabilityGuard guard) throws IOException {
        List<ServerServiceDefinition> services = new ArrayList<>();
        services.add(new ChunkControlService(served).bindService());
        services.add(scrubs.bindService());
        services.add(parts.group()
                .map(group -> new PromotionService(parts.self(), further, contact, group, channels).bindService())
                .orElseGet(() -> PromotionService.withoutReplica(parts.self(), further)));
        leader.ifPresent(present -> services.addAll(present.services()));
        services.addAll(parts.hostedServices().services());
        List<ServerServiceDefinition> guarded = services.stream()
                .map(service -> parts.audit().record(ServerInterceptors.intercept(service, guard), "contents"))
                .toList();
        try {
            return RpcServer.start(
                    parts.self().bindAddress(),
                    guarded,
                    List.of(chunkService),
                    parts.wire(),
                    parts.audit(),
                    Runnable::run);
        } catch (IOException failure) {
            threads.close();
            channels.close();
            throw failure;
        }
    }

    private ServerAddress actualAddress() {
        HostPort configured = HostPort.parse(parts.self().address().api());
        if (configured.port() != 0) {
            return parts.self().address();
        }
        String api = new HostPort(configured.host(), server.port()).toString();
        return new ServerAddress(api, api);
    }

    private MirrorWorker mirror(ContentsGroup group, GroupCalls calls) {
        // This needs a separate instance, because the other one also tracks the problems of this node's cluster.
        SupernodeRequests supernodes = new SupernodeRequests(channels, parts.supernodes());
        return new MirrorWorker(
                () -> group.leads() ? group.serving().duty() : ClusterDuty.getDefaultInstance(),
                () -> group.readNow(ContentsView::mirror),
                new MirrorPorts(
                        new LocalMirrorStore(
                                group,
                                leader.orElseThrow().lostChunks(),
                                request -> calls.callOnce(ContentsGrpc.getAllocateMethod(), request),
                                new ChunkIo(channels.wire(), written -> {})),
                        new MirrorClusters(channels, supernodes, threads.reports),
                        threads.parts,
                        firstParts().background().bandwidth()::takeAtFullRate,
                        firstParts().background().bandwidth()::charge,
                        firstParts().background().running(),
                        TimeSource.SYSTEM),
                this::mirrorSoon);
    }

    private void mirrorSoon() {
        NodeThreads.soon(threads.mirror, MIRROR, () -> mirror.ifPresent(MirrorWorker::tick));
    }

    private void beginFirst(FirstNode node, SupernodeRequests supernodes, ServedDisks served) {
        node.disk().start();
        NodeThreads.everySecond(threads.disks, "check of the data directory", () -> {
            if (served.hasSeveral()) {
                node.guard().check();
            }
        });
        if (!parts.self().supernodes().isEmpty()) {
            NodeThreads.everySecond(threads.reports, REPORT, () -> {
                node.reporter().report();
                node.acceptance().tick(supernodes.trouble(), supernodes.isClusterUnknown(), node().trouble());
            });
        }
        // The supernode uses a node only after its first report.
        CompletableFuture<Void> _ = node().joined().thenRun(() -> reportSoon(node));
        // Send a heartbeat to a new leader at once, and report the new leader to the supernode.
        parts.group()
                .ifPresent(group -> group.addListener(now -> {
                    node.disk().beatSoon();
                    further.beatSoon();
                    reportSoon(node);
                }));
    }

    private void reportSoon(FirstNode node) {
        if (!parts.self().supernodes().isEmpty()) {
            NodeThreads.soon(threads.reports, REPORT, node.reporter()::report);
        }
    }

    private void beginMetadata(ContentsGroup group) {
        ClusterLeader role = leader.orElseThrow();
        NodeThreads.everySecond(threads.leader, "periodic work of the leader", role::tick);
        NodeThreads.everySecond(threads.disks, "transfer of leadership", () -> {
            if (!firstParts().probe().inService()) {
                group.group().stepDown();
            }
        });
        NodeThreads.everySecond(threads.packing, "packing", role::pack);
        NodeThreads.everySecond(threads.packing, "compaction of the metadata", new StateShrinker(group)::tick);
        NodeThreads.everySecond(
                threads.scrub,
                "scrub of the metadata",
                new StateScrub(
                                group.group(),
                                address::raft,
                                firstParts().background().scrubInterval(),
                                InstantSource.system())::tick);
        NodeThreads.everySecond(threads.mirror, MIRROR, mirror.orElseThrow()::tick);
    }

    /** Stops the server first, so that no client waits for a reply that will not come. */
    @Override
    public void close() {
        mirror.ifPresent(MirrorWorker::close);
        leader.ifPresent(ClusterLeader::close);
        server.close();
        chunkService.close();
        further.close();
        first.ifPresent(node -> node.disk().close());
        threads.close();
        channels.close();
        parts.first().ifPresent(disk -> disk.identity().inodeMark().flush());
        parts.group().ifPresent(ReplicatedGroup::close);
        parts.wire().close();
    }
}
