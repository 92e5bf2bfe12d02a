package io.dbfs.supernode;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.names.state.ClusterNames;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.AddSupernodeReply;
import io.dbfs.proto.AddSupernodeRequest;
import io.dbfs.proto.ChangeMirrorReply;
import io.dbfs.proto.ChangeMirrorRequest;
import io.dbfs.proto.ClusterDuty;
import io.dbfs.proto.FinalizeUpgradeReply;
import io.dbfs.proto.FinalizeUpgradeRequest;
import io.dbfs.proto.GetGatewaysReply;
import io.dbfs.proto.GetGatewaysRequest;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.PromoteSupernodeReply;
import io.dbfs.proto.PromoteSupernodeRequest;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.RemoveSupernodeReply;
import io.dbfs.proto.RemoveSupernodeRequest;
import io.dbfs.proto.SetPolicyReply;
import io.dbfs.proto.SetPolicyRequest;
import io.dbfs.raft.Replies;
import io.dbfs.rpc.HostPort;
import io.dbfs.supernode.authority.SharedSecrets;
import io.dbfs.supernode.group.Membership;
import io.dbfs.supernode.group.Promotion;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.supernode.health.HealthMonitor;
import io.dbfs.supernode.health.SystemStatus;
import io.dbfs.supernode.registry.ClusterAdmission;
import io.dbfs.supernode.registry.ClusterRegistry;
import io.dbfs.supernode.registry.DirectoryPolicies;
import io.dbfs.supernode.registry.MirrorPairs;
import io.dbfs.supernode.registry.ServedHomes;
import io.dbfs.supernode.registry.UpgradeFinalizer;
import io.dbfs.support.host.ProcessProbe;
import io.grpc.stub.StreamObserver;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves the registry of clusters over gRPC. No method blocks. */
final class RegistryService extends RegistryGrpc.RegistryImplBase {
    private final SupernodeState state;
    private final ClusterRegistry registry;
    private final SystemStatus status;
    private final HealthMonitor monitor;
    private final Membership membership;
    private final Promotion promotion;
    private final Supplier<OptionalLong> leaderlessMillis;
    private final UpgradeFinalizer upgrade;
    private final MirrorPairs mirrors;
    private final ClusterAdmission admission;

    /**
     * @param promotion makes this process the whole supernode
     * @param leaderlessMillis returns for how long this process has had no leader; empty if it never had one
     */
    RegistryService(
            SupernodeState state,
            ClusterRegistry registry,
            SystemStatus status,
            HealthMonitor monitor,
            Membership membership,
            Promotion promotion,
            Supplier<OptionalLong> leaderlessMillis,
            UpgradeFinalizer upgrade,
            MirrorPairs mirrors,
            ClusterAdmission admission) {
        this.admission = admission;
        this.state = state;
        this.registry = registry;
        this.status = status;
        this.monitor = monitor;
        this.membership = membership;
        this.promotion = promotion;
        this.leaderlessMillis = leaderlessMillis;
        this.upgrade = upgrade;
        this.mirrors = mirrors;
    }

    @Override
    public void getRoutes(GetRoutesRequest request, StreamObserver<GetRoutesReply> client) {
        state.replies()
                .send(
                        "get routes",
                        state.read(names -> routes(names, request)),
                        GetRoutesReply.getDefaultInstance(),
                        client);
    }

    private GetRoutesReply routes(NamesReader names, GetRoutesRequest request) {
        Set<Integer> wanted = new HashSet<>(request.getClusterIdsList());
        String wantedName = request.getClusterName();
        GetRoutesReply.Builder reply = GetRoutesReply.newBuilder();
        ServedHomes homes = ServedHomes.of(names.clusters(), names.clusterPairs());
        for (RegisteredCluster cluster : names.clusters()) {
            boolean idFits = wanted.isEmpty() || wanted.contains(cluster.getId());
            boolean nameFits = wantedName.isEmpty() || wantedName.equals(cluster.getName());
            if (idFits && nameFits) {
                ClusterId id = new ClusterId(cluster.getId());
                ClusterId server = request.getForContents() ? homes.serverOf(id) : id;
                reply.addRoutes(
                        registry.route(server, cluster.getName()).toBuilder().setClusterId(id.value()));
            }
        }
        return reply.build();
    }

    @Override
    public void reportNode(NodeReport request, StreamObserver<NodeReportReply> client) {
        state.replies()
                .send(
                        () -> "report of node " + request.getNodeId(),
                        record(request.toBuilder()
                                .setProcess(ProcessProbe.received(request.getProcess(), InstantSource.system()))
                                .build()),
                        NodeReportReply.getDefaultInstance(),
                        client);
    }

    private CompletableFuture<NodeReportReply> record(NodeReport report) {
        if (!state.leads()) {
            recordWithoutLeader(report);
            return CompletableFuture.failedFuture(state.notLeader());
        }
        Optional<FsException> invalid = validate(report);
        if (invalid.isPresent()) {
            return CompletableFuture.failedFuture(invalid.get());
        }
        return admission
                .admit(report)
                .thenCompose(admitted -> mirrors.recall(report))
                .thenCompose(recalled -> clusterId(report))
                .thenCompose(reply -> {
                    if (Refusals.refused(reply.getRefusal())) {
                        return CompletableFuture.completedFuture(reply);
                    }
                    ClusterId cluster = new ClusterId(reply.getClusterId());
                    registry.onReport(cluster, report);
                    return mirrors.duty(report).thenApply(duty -> answer(reply, report, duty));
                });
    }

    private NodeReportReply answer(NodeReportReply registered, NodeReport report, Optional<ClusterDuty> duty) {
        ClusterId cluster = new ClusterId(registered.getClusterId());
        NodeReportReply.Builder reply = registered.toBuilder()
                .setFeatureLevel(upgrade.levelFor(cluster))
                .addAllSupernodes(state.readHere(Membership::addresses))
                .setCapabilityKey(state.readHere(names -> SharedSecrets.newest(names.security())));
        duty.ifPresent(reply::setDuty);
        if (report.getLeads() && !state.rollback().getSuspected()) {
            reply.addAllDeletedEpochs(state.readHere(
                    names -> names.snapshots().deletedOf(report.getFigures().getEpochsList())));
        }
        admission.describe(reply);
        return reply.build();
    }

    /** Without a leader every process records the nodes' reports, so that it can still serve the system's status. */
    private void recordWithoutLeader(NodeReport report) {
        if (state.notLeader().leaderRaftAddress().isEmpty() && validate(report).isEmpty()) {
            readStale(names -> names.cluster(report.getCluster()))
                    .flatMap(registered -> registered)
                    .filter(registered -> registered.getUuid().equals(report.getClusterUuid()))
                    .ifPresent(registered -> registry.onReport(new ClusterId(registered.getId()), report));
        }
    }

    /** Reads this replica's state, which may be stale; empty while its storage is closed. */
    private <R> Optional<R> readStale(Function<NamesReader, R> question) {
        try {
            return Optional.of(state.readHere(question));
        } catch (NotLeaderException closed) {
            return Optional.empty();
        }
    }

    private static Optional<FsException> validate(NodeReport report) {
        if (!ClusterNames.valid(report.getCluster())) {
            return Optional.of(ClusterNames.invalid(report.getCluster()));
        }
        if (report.getNodeId() <= 0) {
            return Optional.of(new FsException(Errno.EINVAL, "node: " + report.getNodeId() + " (expected: an id)"));
        }
        try {
            HostPort.require(report.getAddress());
            report.getMembersList().forEach(member -> HostPort.require(member.getAddress()));
            return report.getSiblingsList().stream()
                    .flatMap(sibling -> validate(sibling).stream())
                    .findFirst();
        } catch (FsException e) {
            return Optional.of(e);
        }
    }

    /** Looks up a registered cluster in the local state; only a new name costs a commit. */
    private CompletableFuture<NodeReportReply> clusterId(NodeReport report) {
        Optional<RegisteredCluster> registered = state.readHere(names -> names.cluster(report.getCluster()));
        if (registered.isPresent() && !beginsAgain(registered.get(), report)) {
            return registered.get().getUuid().equals(report.getClusterUuid())
                    ? CompletableFuture.completedFuture(NodeReportReply.newBuilder()
                            .setClusterId(registered.get().getId())
                            .build())
                    : CompletableFuture.failedFuture(ClusterNames.taken(registered.get(), report.getClusterUuid()));
        }
        if (registered.isPresent()
                && (!report.getLeads()
                        || registry.isPartial(
                                List.of(new ClusterId(registered.get().getId()))))) {
            // A refusal would make the node exit.
            return CompletableFuture.failedFuture(new FsException(
                    Errno.EAGAIN, "the rebuilt cluster " + report.getCluster() + " is not registered yet"));
        }
        return state.registerCluster(RegisteredCluster.newBuilder()
                .setName(report.getCluster())
                .setUuid(report.getClusterUuid())
                .build());
    }

    /** Whether a cluster was lost with all of its nodes, and this report is from a new one that is to replace it. */
    private boolean beginsAgain(RegisteredCluster registered, NodeReport report) {
        ClusterId id = new ClusterId(registered.getId());
        return !registered.getUuid().equals(report.getClusterUuid())
                && registry.status(id, registered.getName()).getNodesList().stream()
                        .noneMatch(node -> node.getHealth() == Health.HEALTHY)
                && state.readHere(names -> ClusterNames.mayBeginAgain(names, registered.getName()));
    }

    @Override
    public void getGateways(GetGatewaysRequest request, StreamObserver<GetGatewaysReply> client) {
        state.replies()
                .send(
                        "get gateways",
                        state.read(names -> GetGatewaysReply.newBuilder()
                                .addAllAddresses(registry.gateways())
                                .build()),
                        GetGatewaysReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void finalizeUpgrade(FinalizeUpgradeRequest request, StreamObserver<FinalizeUpgradeReply> client) {
        state.replies().send("finalize the upgrade", upgrade.run(), FinalizeUpgradeReply.getDefaultInstance(), client);
    }

    @Override
    public void addSupernode(AddSupernodeRequest request, StreamObserver<AddSupernodeReply> client) {
        state.replies()
                .send(
                        () -> "add supernode " + request.getAddress(),
                        membership
                                .add(request.getAddress())
                                .thenApply(known -> AddSupernodeReply.newBuilder()
                                        .setKnown(known)
                                        .build()),
                        AddSupernodeReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void removeSupernode(RemoveSupernodeRequest request, StreamObserver<RemoveSupernodeReply> client) {
        state.replies()
                .send(
                        () -> "remove supernode " + request.getAddress(),
                        membership
                                .remove(request.getAddress())
                                .thenApply(gone -> RemoveSupernodeReply.newBuilder()
                                        .setGone(gone)
                                        .build()),
                        RemoveSupernodeReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void changeMirror(ChangeMirrorRequest request, StreamObserver<ChangeMirrorReply> client) {
        state.replies()
                .send(
                        () -> "change the mirror of cluster " + request.getCluster(),
                        mirrors.change(request),
                        ChangeMirrorReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void setPolicy(SetPolicyRequest request, StreamObserver<SetPolicyReply> client) {
        state.replies()
                .send(
                        "set the policy of directories",
                        new DirectoryPolicies(state).set(request),
                        SetPolicyReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void promoteSupernode(PromoteSupernodeRequest request, StreamObserver<PromoteSupernodeReply> client) {
        state.replies()
                .send(
                        "promote supernode",
                        CompletableFuture.completedFuture(null).thenCompose(start -> promotion.run()),
                        PromoteSupernodeReply.getDefaultInstance(),
                        client);
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<GetStatusReply> client) {
        Replies.send(
                state.read(this::status),
                client,
                failure -> lastStatus(state.replies().refusal("get status", failure)));
    }

    /** A refusal; if this process does not lead, with its last registered state and the age of that. */
    private GetStatusReply lastStatus(Refusal refusal) {
        Optional<GetStatusReply> stale = refusal.getNotLeader() ? readStale(this::status) : Optional.empty();
        GetStatusReply.Builder reply = stale.map(GetStatusReply::toBuilder)
                .orElseGet(() -> GetStatusReply.newBuilder().addAllSupernodes(status.supernodes()))
                .setRefusal(refusal)
                .clearPartial();
        if (stale.isPresent()) {
            leaderlessMillis.get().ifPresent(reply::setStateAgeMillis);
        }
        return reply.build();
    }

    private GetStatusReply status(NamesReader names) {
        return status.describe(names).toBuilder()
                .addAllFindings(monitor.findings())
                .build();
    }
}
