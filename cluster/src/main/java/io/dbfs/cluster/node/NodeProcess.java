package io.dbfs.cluster.node;

import io.dbfs.cluster.capability.CapabilityGuard;
import io.dbfs.cluster.capability.LimitedCallers;
import io.dbfs.cluster.chunk.ChunkControlService;
import io.dbfs.cluster.chunk.ChunkCopier;
import io.dbfs.cluster.chunk.ChunkIo;
import io.dbfs.cluster.chunk.ChunkService;
import io.dbfs.cluster.chunk.ChunkServiceOptions;
import io.dbfs.cluster.chunk.CopyVerifier;
import io.dbfs.cluster.chunk.ScrubService;
import io.dbfs.cluster.chunk.Scrubber;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.leader.ClusterLeader;
import io.dbfs.cluster.leader.PackPorts;
import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.VoterPolicy;
import io.dbfs.cluster.mirror.LocalMirrorStore;
import io.dbfs.cluster.mirror.MirrorPorts;
import io.dbfs.cluster.mirror.MirrorWorker;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.common.NodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.machine.ReplicatedGroup;
import io.dbfs.proto.AllocateReply;
import io.dbfs.proto.AllocateRequest;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.JoinRequest;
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

/** Wires and runs a node's parts: one API port, one set of threads. */
final class NodeProcess implements AutoCloseable {
    /** An id that no request is addressed to, used until the node has joined. */
    private static final NodeId NOT_JOINED = new NodeId(Integer.MAX_VALUE);

    private static final String MIRROR = "mirror of another cluster";
    private static final String REPORT = "report to the supernode";
    /** Timeout for copying one MiB. */
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(10);

    /** A client is waiting, and another replica can answer. */
    private static final Duration PACK_READ_TIMEOUT = Duration.ofSeconds(2);

    private final NodeParts parts;
    private final NodeThreads threads;
    private final Channels channels;
    private final ChunkService chunkService;
    private final RpcServer server;
    private final ServerAddress address;
    private final HeartbeatReport report;
    private final StorageNode node;
    private final Reporter reporter;
    private final Acceptance acceptance;
    private final Optional<ClusterLeader> leader;
    private final Optional<MirrorWorker> mirror;

    /** Starts the server, the heartbeats and the reports. */
    NodeProcess(NodeParts parts) throws IOException {
        this.parts = parts;
        threads = new NodeThreads(parts.self().name());
        channels = new Channels(parts.wire().security());
        CapabilityKeys capabilityKeys = new CapabilityKeys(InstantSource.system());
        LimitedCallers limited =
                new LimitedCallers(capabilityKeys, () -> parts.identity().get().clusterUuid());
        chunkService = new ChunkService(
                this::self,
                parts.store(),
                channels.wire(),
                ChunkServiceOptions.defaults(),
                limited,
                parts.wire().requests());
        Optional<ContentsGroup> group = parts.group().map(ContentsGroup::new);
        Optional<LeaderAddresses> leaders = group.map(present ->
                new LeaderAddresses(present, this::ownAddress, parts.self().founders()));
        leader = group.flatMap(present -> leaders.map(known -> leader(present, known)));
        report = new HeartbeatReport();
        server = serve(new CapabilityGuard(limited, (file, chunk) -> refers(group, file, chunk)));
        address = actualAddress();
        SupernodeRequests supernodes = new SupernodeRequests(channels, parts.supernodes());
        List<ApiLocator> locators = new ArrayList<>();
        leaders.ifPresent(locators::add);
        parts.leader().ifPresent(locators::add);
        locators.add(supernodes.locatorOf(parts.self().cluster()));
        JoinRequest self = JoinRequest.newBuilder()
                .setName(parts.self().name())
                .setAddress(address.api())
                .setRaftAddress(address.raft())
                .setHost(parts.self().domain().host())
                .setKnownLevel(FeatureLevel.NEWEST)
                .build();
        boolean founds = parts.self().founders().contains(parts.self().address());
        acceptance = new Acceptance(
                parts.self().name(),
                !founds,
                !parts.self().supernodes().isEmpty(),
                parts.identity(),
                System::nanoTime,
                parts.failed());
        GroupCalls calls = ApiLocator.calls(channels, locators);
        node = storageNode(self, calls);
        mirror = group.map(present -> mirror(present, calls));
        reporter = new Reporter(
                parts,
                self,
                node,
                new MetadataRoles(group, leader, mirror),
                supernodes,
                acceptance,
                capabilityKeys,
                chunkService.traffic());
        begin(group, supernodes);
    }

    void describe(Metrics metrics) {
        server.describe(metrics);
        channels.describe(metrics);
        parts.store().describe(metrics);
        chunkService.describe(metrics);
        reporter.describe(metrics);
        parts.background().describe(metrics);
    }

    ServerAddress address() {
        return address;
    }

    StorageNode node() {
        return node;
    }

    /** As {@link Acceptance#listen}. The listener may block; that delays only reports to the supernode. */
    void listen(Consumer<String> status) {
        acceptance.listen(now -> NodeThreads.soon(threads.reports, "service status", () -> status.accept(now)));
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
        if (!parts.self().supernodes().isEmpty()) {
            reporter.announceStop();
            NodeThreads.soon(threads.reports, REPORT, reporter::report);
        }
        node.announceStop(threads.beats);
    }

    private String ownAddress() {
        return address.api();
    }

    private NodeId self() {
        int id = parts.identity().nodeId();
        return id == 0 ? NOT_JOINED : new NodeId(id);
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
                () -> parts.store().usage().usableFreeBytes() > 0,
                task -> NodeThreads.soon(threads.leader, "leadership", task),
                new PackPorts(
                        new ChunkIo(channels.wire(), parts.background().bandwidth()::charge, PACK_READ_TIMEOUT),
                        threads.packReads,
                        () -> parts.background().bandwidth().take(0)),
                TimeSource.SYSTEM,
                new SplittableRandom(),
                UUID::randomUUID,
                parts.wire().security().system()::id);
    }

    private RpcServer serve(CapabilityGuard guard) throws IOException {
        List<ServerServiceDefinition> services = new ArrayList<>();
        services.add(new ChunkControlService(this::self, parts.store(), report::damaged).bindService());
        services.add(scrubService().bindService());
        parts.group()
                .ifPresent(group -> services.add(new PromotionService(parts.self(), group, channels).bindService()));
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

    private ScrubService scrubService() {
        BackgroundParts background = parts.background();
        return new ScrubService(
                this::self,
                parts.store(),
                background.scrubbed(),
                new CopyVerifier(parts.store(), report, background.scrubbed()),
                background.bandwidth()::charge,
                threads.upkeep,
                InstantSource.system());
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
                                bytes -> place(calls, bytes),
                                new ChunkIo(channels.wire(), written -> {})),
                        new MirrorClusters(channels, supernodes, threads.reports),
                        threads.parts,
                        parts.background().bandwidth()::takeAtFullRate,
                        parts.background().bandwidth()::charge,
                        parts.background().running(),
                        TimeSource.SYSTEM),
                this::mirrorSoon);
    }

    private static AllocateReply place(GroupCalls calls, int bytes) {
        AllocateRequest request =
                AllocateRequest.newBuilder().setCount(1).setBytes(bytes).build();
        return calls.callOnce(ContentsGrpc.getAllocateMethod(), request);
    }

    private void mirrorSoon() {
        NodeThreads.soon(threads.mirror, MIRROR, () -> mirror.ifPresent(MirrorWorker::tick));
    }

    private StorageNode storageNode(JoinRequest self, GroupCalls calls) {
        NodeTasks tasks = new NodeTasks(
                parts,
                new CopyTasks(
                        new ChunkCopier(parts.store(), channels.wire(), COPY_TIMEOUT),
                        parts.background(),
                        report,
                        threads.copies,
                        this::beatSoon),
                new Compactor(
                        calls,
                        new ChunkIo(channels.wire(), parts.background().bandwidth()::charge),
                        parts.background().bandwidth(),
                        threads.parts),
                calls,
                report,
                threads.upkeep,
                this::beatSoon);
        TaskReport visible =
                new TaskReport(parts.background(), () -> mirror.flatMap(MirrorWorker::lag), InstantSource.system());
        return new StorageNode(parts, self, calls, report, tasks, visible, acceptance);
    }

    private void begin(Optional<ContentsGroup> group, SupernodeRequests supernodes) {
        leader.ifPresent(
                present -> NodeThreads.everySecond(threads.leader, "periodic work of the leader", present::tick));
        leader.ifPresent(present -> NodeThreads.everySecond(threads.packing, "packing", present::pack));
        group.ifPresent(present -> NodeThreads.everySecond(
                threads.packing, "compaction of the metadata", new StateShrinker(present)::tick));
        NodeThreads.everySecond(threads.beats, "heartbeat", () -> {
            node.beat();
            parts.background()
                    .bandwidth()
                    .setLoad(Math.max(node.load().getCpu(), node.load().getDiskBusy()));
        });
        NodeThreads.everySecond(threads.scrub, "scrub", scrubber()::tick);
        group.ifPresent(present -> NodeThreads.everySecond(
                threads.scrub,
                "scrub of the metadata",
                new StateScrub(
                                present.group(),
                                address::raft,
                                parts.background().scrubInterval(),
                                InstantSource.system())::tick));
        mirror.ifPresent(present -> NodeThreads.everySecond(threads.mirror, MIRROR, present::tick));
        // Send a heartbeat to a new leader at once, and report the new leader to the supernode.
        group.ifPresent(present -> present.group().addListener(now -> beatSoon()));
        if (!parts.self().supernodes().isEmpty()) {
            Runnable reportSoon = () -> NodeThreads.soon(threads.reports, REPORT, reporter::report);
            NodeThreads.everySecond(threads.reports, REPORT, () -> {
                reporter.report();
                acceptance.tick(supernodes.trouble(), supernodes.isClusterUnknown(), node.trouble());
            });
            // The supernode uses a node only after its first report.
            CompletableFuture<Void> unused = node.joined().thenRun(reportSoon);
            group.ifPresent(present -> present.group().addListener(now -> reportSoon.run()));
        }
    }

    private Scrubber scrubber() {
        BackgroundParts background = parts.background();
        return new Scrubber(
                parts.store(),
                report,
                background.scrubbed(),
                background.bandwidth(),
                background.scrubInterval(),
                InstantSource.system());
    }

    private void beatSoon() {
        NodeThreads.soon(threads.beats, "heartbeat", () -> node().beat());
    }

    /** Stops the server first, so that no client waits for a reply that will not come. */
    @Override
    public void close() {
        mirror.ifPresent(MirrorWorker::close);
        leader.ifPresent(ClusterLeader::close);
        server.close();
        chunkService.close();
        parts.background().bandwidth().close();
        threads.close();
        channels.close();
        parts.identity().inodeMark().flush();
        parts.group().ifPresent(ReplicatedGroup::close);
        parts.wire().close();
        parts.store().close();
    }
}
