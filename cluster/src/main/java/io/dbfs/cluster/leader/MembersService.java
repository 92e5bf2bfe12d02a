package io.dbfs.cluster.leader;

import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.Maintenance;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.ReturnedNodes;
import io.dbfs.cluster.task.NodeWork;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.NotLeaderException;
import io.dbfs.proto.CheckChunksReply;
import io.dbfs.proto.CheckChunksRequest;
import io.dbfs.proto.ConfirmChunksReply;
import io.dbfs.proto.ConfirmChunksRequest;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.DrainReply;
import io.dbfs.proto.DrainRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.HeartbeatReply;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.JoinReply;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.LeaveReply;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.ListNodesReply;
import io.dbfs.proto.ListNodesRequest;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.ListTasksRequest;
import io.dbfs.proto.MaintainReply;
import io.dbfs.proto.MaintainRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.RetireReplicaReply;
import io.dbfs.proto.RetireReplicaRequest;
import io.dbfs.proto.RewriteExtents;
import io.dbfs.proto.RewriteReply;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.SetReplicasReply;
import io.dbfs.proto.SetReplicasRequest;
import io.dbfs.proto.StoppingReply;
import io.dbfs.proto.StoppingRequest;
import io.dbfs.raft.Replies;
import io.dbfs.rpc.HostPort;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a cluster's nodes. No method blocks. */
final class MembersService extends MembersGrpc.MembersImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(MembersService.class);

    private final ContentsGroup group;
    private final ClusterLeader leader;
    private final Replies replies;
    private final NodeMonitor nodes;
    private final ReturnedNodes returned;
    private final NodeWork work;
    private final ChunkAudits audits;
    private final NodeAdmission admission;

    MembersService(
            ContentsGroup group,
            ClusterLeader leader,
            Replies replies,
            NodeMonitor nodes,
            ReturnedNodes returned,
            NodeWork work,
            Maintenance maintenance,
            ChunkAudits audits) {
        this.audits = audits;
        this.returned = returned;
        this.admission = new NodeAdmission(group, leader, nodes, maintenance);
        this.group = group;
        this.leader = leader;
        this.replies = replies;
        this.nodes = nodes;
        this.work = work;
    }

    void begin() {
        work.begin();
        audits.begin();
    }

    @Override
    public void join(JoinRequest request, StreamObserver<JoinReply> observer) {
        replies.send(
                "join of " + request.getName(),
                whenReady(() -> join(request)),
                JoinReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void leave(LeaveRequest request, StreamObserver<LeaveReply> observer) {
        logAdministrator("removes", request.getNodeId());
        replies.send(
                "leave of n" + request.getNodeId(),
                whenReady(() -> admission.leave(request)),
                LeaveReply.getDefaultInstance(),
                observer);
    }

    private static void logAdministrator(String action, int node) {
        PeerIdentity caller = Callers.IDENTITY.get();
        if (caller != null && caller.role().administers()) {
            LOG.info("{} {} node {}", caller, action, node);
        }
    }

    @Override
    public void drain(DrainRequest request, StreamObserver<DrainReply> observer) {
        logAdministrator(request.getUndo() ? "ends the drain of" : "drains", request.getNodeId());
        replies.send(
                "drain of n" + request.getNodeId(),
                whenReady(() -> admission.drain(request)),
                DrainReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void maintain(MaintainRequest request, StreamObserver<MaintainReply> observer) {
        logAdministrator(
                request.getDurationMillis() == 0 ? "ends the maintenance of" : "begins the maintenance of",
                request.getNodeId());
        replies.send(
                "maintenance of n" + request.getNodeId(),
                whenReady(() -> admission.maintain(request)),
                MaintainReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void setReplicas(SetReplicasRequest request, StreamObserver<SetReplicasReply> observer) {
        replies.send(
                "change of replicas",
                whenReady(() -> leader.replicaChanges().set(request)),
                SetReplicasReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void setFileClasses(SetFileClassesRequest request, StreamObserver<SetReplicasReply> observer) {
        replies.send(
                "change of storage classes",
                whenReady(() -> leader.replicaChanges().set(request)),
                SetReplicasReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void setDiskPolicy(DiskPolicy request, StreamObserver<SetReplicasReply> observer) {
        replies.send(
                "change of the disk policy",
                whenReady(() -> leader.replicaChanges().set(request)),
                SetReplicasReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void retireReplica(RetireReplicaRequest request, StreamObserver<RetireReplicaReply> observer) {
        replies.send(
                "retirement of n" + request.getNodeId(),
                whenReady(() -> CompletableFuture.completedFuture(RetireReplicaReply.newBuilder()
                        .setDone(admission.retire(request.getNodeId()))
                        .build())),
                RetireReplicaReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void stopping(StoppingRequest request, StreamObserver<StoppingReply> observer) {
        replies.send(
                "stopping of n" + request.getNodeId(),
                whenReady(() -> admission.stopping(request)),
                StoppingReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void listNodes(ListNodesRequest request, StreamObserver<ListNodesReply> observer) {
        replies.send("list of nodes", whenReady(admission::list), ListNodesReply.getDefaultInstance(), observer);
    }

    @Override
    public void listTasks(ListTasksRequest request, StreamObserver<ListTasksReply> observer) {
        replies.send(
                "list of tasks",
                whenReady(() -> group.read(view -> work.tasks(view, nodes, leader.lostChunks()).toBuilder()
                        .addAllWaiting(leader.erasure().waiting())
                        .build())),
                ListTasksReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void heartbeat(HeartbeatRequest request, StreamObserver<HeartbeatReply> observer) {
        replies.send(
                "heartbeat of n" + request.getNodeId(),
                whenReady(() -> CompletableFuture.completedFuture(heartbeat(request))),
                HeartbeatReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void checkChunks(CheckChunksRequest request, StreamObserver<CheckChunksReply> observer) {
        replies.send(
                "checkChunks of n" + request.getNodeId(),
                whenReady(() -> audits.check(request)),
                CheckChunksReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void confirmChunks(ConfirmChunksRequest request, StreamObserver<ConfirmChunksReply> observer) {
        replies.send(
                "confirmChunks of n" + request.getNodeId(),
                whenReady(() -> audits.confirm(request)),
                ConfirmChunksReply.getDefaultInstance(),
                observer);
    }

    @Override
    public void rewrite(RewriteExtents request, StreamObserver<RewriteReply> observer) {
        replies.send(
                "rewrite",
                whenReady(() -> group.propose(LeaderCommands.rewrite(request))
                        .thenApply(outcome -> RewriteReply.newBuilder()
                                .setRefusal(outcome.getRefusal())
                                .build())),
                RewriteReply.getDefaultInstance(),
                observer);
    }

    private CompletableFuture<JoinReply> join(JoinRequest request) {
        int level = group.group().featureLevel();
        if (request.getKnownLevel() < level) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "node " + request.getName()
                            + " runs a release that the cluster no longer supports: feature level "
                            + request.getKnownLevel() + " (expected: >= " + level + ")");
        }
        // Validate the addresses, because every later leader parses them.
        HostPort.require(request.getAddress());
        requireNotRunningElsewhere(request);
        if (request.getRaftAddress().isEmpty()) {
            admission.admitFurtherDisk(request);
        } else {
            HostPort.require(request.getRaftAddress());
        }
        return group.propose(LeaderCommands.join(request)).thenApply(outcome -> {
            Refusals.check(outcome.getRefusal());
            leader.refreshNodes();
            audits.repeat(outcome.getNodeId());
            return JoinReply.newBuilder()
                    .setNodeId(outcome.getNodeId())
                    .setSystemId(leader.systemId())
                    .setHoldsFiles(group.readNow(view -> view.cluster().getFiles() > 0))
                    .setClusterUuid(group.readNow(view -> view.cluster().getClusterUuid()))
                    .build();
        });
    }

    /** A node may move to another address, but two copies of its data directory must not run at the same time. */
    private void requireNotRunningElsewhere(JoinRequest request) {
        Optional<NodeRecord> running = nodes.record(request.getNodeId())
                .filter(node -> node.getName().equals(request.getName())
                        && !node.getAddress().equals(request.getAddress()))
                .filter(node -> !node.getStopped() && nodes.health(node.getNodeId()) == Health.HEALTHY);
        if (running.isPresent()) {
            throw new FsException(
                    Errno.EBUSY,
                    "node " + request.getName() + " is already running at "
                            + running.get().getAddress());
        }
    }

    private HeartbeatReply heartbeat(HeartbeatRequest request) {
        int node = request.getNodeId();
        if (!request.getAddress().isEmpty()
                && nodes.record(node)
                        .filter(known -> !known.getAddress().equals(request.getAddress()))
                        .isPresent()) {
            throw new FsException(Errno.ESTALE, "node " + node + " has joined from another address");
        }
        if (nodes.health(node) == Health.DEAD) {
            audits.repeat(node);
        }
        requireSameCluster(request.getClusterUuid());
        if (!nodes.onHeartbeat(request)) {
            throw new FsException(Errno.ESTALE, "node " + node + " is unknown");
        }
        leader.propose(reported(request));
        HeartbeatReply reply = group.readNow(view -> {
            work.finished(view, request);
            HeartbeatReply next = work.next(view, request, leader::isHeldForMirror);
            return next.toBuilder()
                    .addAllCopies(
                            leader.erasure().plan(view, request, request.getIdleWorkers() - next.getCopiesCount()))
                    .setErasureUsed(view.cluster().getErasureUsed())
                    .build();
        });
        return reply.toBuilder()
                .setCheckChunks(reply.getCheckChunks() || isUnchecked(node))
                .setLeaving(stateOf(node) == NodeState.LEAVING)
                .addAllVoters(admission.votersFor(node))
                .build();
    }

    /** The commands that record what a heartbeat reports. */
    private List<ContentsCommand> reported(HeartbeatRequest request) {
        List<ContentsCommand> commands = new ArrayList<>();
        if (request.getDroppedCount() > 0) {
            commands.add(LeaderCommands.dropped(request.getNodeId(), request.getDroppedList()));
        }
        if (request.getCopiedCount() > 0 || request.getDamagedCount() > 0 || request.getMissingCount() > 0) {
            commands.add(LeaderCommands.replicas(request, work.dropFirst(request)));
        }
        boolean inAnotherZone = nodes.record(request.getNodeId())
                .filter(node -> !node.getZone().equals(request.getZone()))
                .isPresent();
        // Replicas of the previous release do not know the command.
        if (inAnotherZone && group.group().featureLevel() >= FeatureLevel.LOCAL_DECISIONS) {
            commands.add(LeaderCommands.zone(request.getNodeId(), request.getZone()));
        }
        if (group.group().featureLevel() >= FeatureLevel.RELEASE_0_4
                && nodes.record(request.getNodeId())
                        .filter(node -> !node.getDisk().equals(request.getDisk()))
                        .isPresent()) {
            commands.add(LeaderCommands.disk(request.getNodeId(), request.getDisk()));
        }
        return commands;
    }

    /** Whether a dead node that reports again still has to complete a chunk audit before its replicas count. */
    private boolean isUnchecked(int node) {
        return stateOf(node) == NodeState.GONE && !returned.contains(node);
    }

    private NodeState stateOf(int node) {
        return nodes.record(node).map(NodeRecord::getState).orElse(NodeState.ACTIVE);
    }

    private void requireSameCluster(String uuid) {
        String own = group.readNow(view -> view.cluster().getClusterUuid());
        if (!own.equals(uuid)) {
            throw new FsException(Errno.ESTALE, "cluster " + uuid + " (expected: " + own + ")");
        }
    }

    private <T> CompletableFuture<T> whenReady(Supplier<CompletableFuture<T>> request) {
        if (!leader.ready()) {
            return CompletableFuture.failedFuture(new NotLeaderException(""));
        }
        try {
            return request.get();
        } catch (FsException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }
}
