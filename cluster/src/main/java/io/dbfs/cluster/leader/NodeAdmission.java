package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.Maintenance;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.RemovalPolicy;
import io.dbfs.cluster.member.VoterPolicy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReplicatedGroup.Member;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DrainReply;
import io.dbfs.proto.DrainRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.LeaveReply;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.ListNodesReply;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.MaintainReply;
import io.dbfs.proto.MaintainRequest;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.StoppingReply;
import io.dbfs.proto.StoppingRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/** Removes nodes, records planned stops, and lists nodes. No method blocks. */
final class NodeAdmission {
    /** Upper bound for counting last replicas in the message of a refused removal. */
    private static final int LAST_COPIES_MAX = 1000;

    private final ContentsGroup group;
    private final ClusterLeader leader;
    private final NodeMonitor nodes;
    private final Maintenance maintenance;

    NodeAdmission(ContentsGroup group, ClusterLeader leader, NodeMonitor nodes, Maintenance maintenance) {
        this.maintenance = maintenance;
        this.group = group;
        this.leader = leader;
        this.nodes = nodes;
    }

    /**
     * Starts to remove a node.
     *
     * @throws FsException if the cluster needs the node; a forced removal only fails if quorum would be lost
     */
    CompletableFuture<LeaveReply> leave(LeaveRequest request) {
        int id = request.getNodeId();
        return change(request.getForce() ? forceOut(id) : removeSpare(id))
                .thenApply(done -> LeaveReply.getDefaultInstance());
    }

    private ContentsCommand removeSpare(int id) {
        return LeaderCommands.setState(requireSpare(id).getNodeId(), NodeState.LEAVING);
    }

    private ContentsCommand forceOut(int id) {
        requireFinalizedUpgrade();
        RemovalPolicy.checkMajority(removal(require(id)));
        return LeaderCommands.forceOut(id);
    }

    /** Replicas of the previous release would ignore the new fields and diverge. */
    private void requireFinalizedUpgrade() {
        if (group.group().featureLevel() < FeatureLevel.LOCAL_DECISIONS) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "the upgrade to this release is not finalized (expected: dbfs upgrade finalize first)");
        }
    }

    /**
     * Starts or cancels the drain of a node.
     *
     * @throws FsException if the cluster needs the node
     */
    CompletableFuture<DrainReply> drain(DrainRequest request) {
        NodeRecord node = request.getUndo() ? require(request.getNodeId()) : requireSpare(request.getNodeId());
        if (request.getUndo() && node.getState() != NodeState.LEAVING) {
            return CompletableFuture.completedFuture(DrainReply.getDefaultInstance());
        }
        ContentsCommand command = request.getUndo()
                ? LeaderCommands.setState(node.getNodeId(), NodeState.ACTIVE)
                : LeaderCommands.drain(node.getNodeId());
        return change(command).thenApply(done -> DrainReply.getDefaultInstance());
    }

    /** Returns the node's record, or fails if the cluster needs the node. */
    private NodeRecord requireSpare(int id) {
        NodeRecord node = require(id);
        if (node.getState() != NodeState.LEAVING) {
            RemovalPolicy.Removal removal = removal(node);
            RemovalPolicy.check(removal);
            RemovalPolicy.checkMetadata(removal, nodes.peers());
        }
        return node;
    }

    private CompletableFuture<Void> change(ContentsCommand command) {
        return group.propose(command).thenAccept(outcome -> {
            Refusals.check(outcome.getRefusal());
            leader.refreshNodes();
        });
    }

    /** Starts to remove a node's replica from the Raft group, and returns whether that is complete. */
    boolean retire(int id) {
        requireFurtherDisks();
        NodeRecord node = require(id);
        if (node.getRaftAddress().isEmpty()) {
            return true;
        }
        if (!node.getRetiring()) {
            if (nodes.records().stream()
                    .noneMatch(other ->
                            other.getNodeId() != id && !other.getRaftAddress().isEmpty() && !other.getRetiring())) {
                throw new FsException(
                        Errno.EBUSY,
                        "node " + node.getName()
                                + " has the last replica of the metadata (expected: add a node first)");
            }
            leader.propose(LeaderCommands.retire(id));
            return false;
        }
        return !isMember(node);
    }

    /** Refuses a further disk of a process until the replica that it may have had has left the Raft group. */
    void admitFurtherDisk(JoinRequest request) {
        requireFurtherDisks();
        Optional<NodeRecord> known = nodes.records().stream()
                .filter(node -> isSameDisk(node, request))
                .findFirst();
        if (known.isPresent() && !retire(known.get().getNodeId())) {
            throw new FsException(
                    Errno.EAGAIN, "the replica of node " + request.getName() + " has not left the Raft group yet");
        }
    }

    /** A disk has no node ID after a restore, and the backup may list the process that it had before a merge. */
    private boolean isSameDisk(NodeRecord node, JoinRequest request) {
        if (!node.getName().equals(request.getName())) {
            return false;
        }
        NodeRecord moved = node.toBuilder()
                .setHost(request.getHost())
                .setAddress(request.getAddress())
                .build();
        return request.getNodeId() == 0
                ? FailureDomain.of(node).equals(FailureDomain.of(moved))
                        && nodes.health(node.getNodeId()) != Health.HEALTHY
                : request.getNodeId() == node.getNodeId()
                        && request.getClusterUuid()
                                .equals(group.readNow(ContentsView::cluster).getClusterUuid());
    }

    private void requireFurtherDisks() {
        if (group.group().featureLevel() < FeatureLevel.RELEASE_0_4) {
            throw new FsException(
                    Errno.EOPNOTSUPP,
                    "several disks in one process require a finalized upgrade: dbfs upgrade finalize");
        }
    }

    private boolean isMember(NodeRecord node) {
        return group.group().members().stream()
                .anyMatch(member -> member.raftAddress().equals(node.getRaftAddress()));
    }

    /** Returns the API addresses of the voters for a node that does not learn the leader from Raft, and otherwise none. */
    List<String> votersFor(int id) {
        if (group.group().featureLevel() < FeatureLevel.RELEASE_0_4 || isMember(require(id))) {
            return List.of();
        }
        List<Member> members = group.group().members();
        return nodes.records().stream()
                .filter(node ->
                        !node.getRaftAddress().isEmpty() && members.contains(Member.voter(node.getRaftAddress())))
                .map(NodeRecord::getAddress)
                .toList();
    }

    CompletableFuture<StoppingReply> stopping(StoppingRequest request) {
        NodeRecord node = require(request.getNodeId());
        return change(LeaderCommands.automatic(
                        LeaderCommands.stopped(node), group.group().featureLevel()))
                .thenApply(done -> StoppingReply.getDefaultInstance());
    }

    /**
     * Starts or ends a node's maintenance window.
     *
     * @throws FsException if the window is too long
     */
    CompletableFuture<MaintainReply> maintain(MaintainRequest request) {
        requireFinalizedUpgrade();
        NodeRecord node = require(request.getNodeId());
        return change(maintenance.command(node.getNodeId(), request.getDurationMillis()))
                .thenApply(done -> MaintainReply.getDefaultInstance());
    }

    CompletableFuture<ListNodesReply> list() {
        leader.refreshNodes();
        List<Member> members = group.group().members();
        String leading = group.group().leadership().leaderRaftAddress();
        ListNodesReply.Builder reply = ListNodesReply.newBuilder();
        for (ListedNode.Builder node : nodes.listed()) {
            String raft = node.getRecord().getRaftAddress();
            reply.addNodes(node.setVotes(members.contains(Member.voter(raft)))
                    .setLeads(!raft.isEmpty() && raft.equals(leading))
                    .setOutsideGroup(!isMember(node.getRecord()))
                    .setMaintenanceMillis(maintenance.leftMillis(node.getRecord()))
                    .setHoldsChunks(group.readNow(
                            view -> view.holdsChunks(node.getRecord().getNodeId()))));
        }
        return CompletableFuture.completedFuture(reply.build());
    }

    private RemovalPolicy.Removal removal(NodeRecord node) {
        int id = node.getNodeId();
        boolean alive = node.getState() == NodeState.ACTIVE && nodes.health(id) == Health.HEALTHY;
        List<VoterPolicy.Peer> peers = nodes.peers();
        List<Member> members = group.group().members();
        List<NodeRecord> leaving = nodes.records().stream()
                .filter(other -> other.getState() == NodeState.LEAVING && other.getNodeId() != id)
                .toList();
        return new RemovalPolicy.Removal(
                node.getName(),
                alive,
                alive ? nodes.storedBytes(id) : 0,
                leaving.stream()
                        .filter(other -> nodes.health(other.getNodeId()) == Health.HEALTHY)
                        .toList(),
                leaving.stream()
                        .mapToLong(other -> nodes.storedBytes(other.getNodeId()))
                        .sum(),
                alive ? 0 : lastCopies(id),
                nodes.candidates().stream()
                        .filter(candidate -> candidate.nodeId() != id)
                        .toList(),
                ReplicaCounts.most(group.readNow(ContentsView::cluster)),
                peers.stream()
                        .filter(peer -> members.contains(Member.voter(peer.raftAddress())))
                        .toList(),
                nodes.peer(id));
    }

    /** Number of chunks without a replica on any other readable node. */
    private int lastCopies(int node) {
        IntPredicate remains = other -> other != node && nodes.health(other) != Health.DEAD;
        return group.readNow(view -> {
            int[] count = new int[1];
            view.chunksOn(node, 0, chunk -> {
                boolean elsewhere = view.chunk(view.owner(chunk))
                        .filter(record -> record.getReplicasList().stream().anyMatch(remains::test)
                                || Redundancy.fatalDisks(record, remains) > 0)
                        .isPresent();
                count[0] += elsewhere ? 0 : 1;
                return count[0] < LAST_COPIES_MAX;
            });
            return count[0];
        });
    }

    private NodeRecord require(int id) {
        return nodes.record(id).orElseThrow(() -> new FsException(Errno.ESTALE, "node " + id + " is unknown"));
    }
}
