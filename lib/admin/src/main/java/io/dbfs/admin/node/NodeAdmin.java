package io.dbfs.admin.node;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.common.FsException;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DrainRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.ListTasksRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.MaintainRequest;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.RetireReplicaRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists, drains and removes storage nodes. */
public record NodeAdmin(SystemAccess access) {
    /** The nodes that may have metadata come last, so that their host keeps its vote if a disk cannot be drained. */
    public static final Comparator<ClusterNode> DEPARTURE_ORDER =
            Comparator.comparingInt(node -> node.listed().getRecord().getDisk().getChunksOnly() ? 0 : 1);

    /** The nodes of the selected clusters. */
    public List<ClusterNode> list() {
        return list(access.statusFromLeader());
    }

    /** The nodes of one cluster. */
    public List<ListedNode> in(ClusterStatus cluster) {
        return access.nodes(cluster);
    }

    /** The nodes of the clusters in a status. */
    public List<ClusterNode> list(GetStatusReply status) {
        return status.getClustersList().stream()
                .flatMap(cluster -> access.nodes(cluster).stream().map(node -> new ClusterNode(cluster, node)))
                .toList();
    }

    /**
     * The node of this name in the selected clusters.
     *
     * @throws CommandFailure if there is none, or several
     */
    public ClusterNode named(String name) {
        List<ClusterNode> nodes = list();
        List<ClusterNode> found =
                nodes.stream().filter(node -> node.name().equals(name)).toList();
        if (found.isEmpty()) {
            refuseNumber(name, nodes);
            throw CommandFailure.failed("no node is named " + name + " (available: "
                    + (nodes.isEmpty()
                            ? "none"
                            : nodes.stream().map(ClusterNode::name).sorted().collect(Collectors.joining(", ")))
                    + ")");
        }
        if (found.size() > 1) {
            throw CommandFailure.usage("several clusters have a node named " + name + "; use --cluster NAME");
        }
        return found.get(0);
    }

    /**
     * Explains an unknown name that is the number of a node. Numbers do not select nodes, because each cluster has its own, and
     * because node 1 can be named {@code node-3}.
     *
     * @throws CommandFailure if one of the nodes has this number
     */
    public static void refuseNumber(String name, List<ClusterNode> nodes) {
        List<String> names = nodes.stream()
                .filter(node -> String.valueOf(node.id()).equals(name))
                .map(ClusterNode::name)
                .toList();
        if (!names.isEmpty()) {
            throw CommandFailure.failed(
                    name + " is the number of a node; use its name instead: " + String.join(" or ", names));
        }
    }

    /**
     * The same node as its leader lists it now.
     *
     * @throws CommandFailure if it was removed
     */
    public ListedNode current(ClusterNode node) {
        return access.nodes(node.cluster()).stream()
                .filter(listed -> listed.getRecord().getNodeId() == node.id())
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed("node " + node.name() + " was removed"));
    }

    /**
     * Starts the drain of a node.
     *
     * @throws io.dbfs.common.FsException if the cluster needs it, with the reason
     */
    public void drain(ClusterNode node) {
        access.cluster(
                node.cluster(),
                MembersGrpc.getDrainMethod(),
                DrainRequest.newBuilder().setNodeId(node.id()).build());
    }

    /** Returns all nodes that run in the same process as this one, including itself, in {@link #DEPARTURE_ORDER}. */
    public List<ClusterNode> ofProcess(ClusterNode node) {
        return in(node.cluster()).stream()
                .filter(other -> other.getRecord()
                        .getAddress()
                        .equals(node.listed().getRecord().getAddress()))
                .map(other -> new ClusterNode(node.cluster(), other))
                .sorted(DEPARTURE_ORDER)
                .toList();
    }

    /** Starts to remove a node's replica of the metadata, and returns whether it has left the Raft group. */
    public boolean retireReplica(ClusterNode node) {
        return access.cluster(
                        node.cluster(),
                        MembersGrpc.getRetireReplicaMethod(),
                        RetireReplicaRequest.newBuilder().setNodeId(node.id()).build())
                .getDone();
    }

    /** Cancels the drain or removal of a node. */
    public void undrain(ClusterNode node) {
        new EncryptionAdmin(access).cancelRetirement(node);
        access.cluster(
                node.cluster(),
                MembersGrpc.getDrainMethod(),
                DrainRequest.newBuilder().setNodeId(node.id()).setUndo(true).build());
    }

    /**
     * Starts a maintenance window of this length, or ends it if the length is zero.
     *
     * @throws io.dbfs.common.FsException if it is too long
     */
    public void maintain(ClusterNode node, Duration duration) {
        access.cluster(
                node.cluster(),
                MembersGrpc.getMaintainMethod(),
                MaintainRequest.newBuilder()
                        .setNodeId(node.id())
                        .setDurationMillis(duration.toMillis())
                        .build());
    }

    /**
     * Starts the removal of a node: its chunks are re-replicated to the others, then the cluster no longer lists it.
     *
     * @throws io.dbfs.common.FsException if the cluster needs it, with the reason
     */
    public void remove(ClusterNode node) {
        leave(node, LeaveRequest.newBuilder());
    }

    /** Removes a node without waiting for its chunks. Chunks that have no other replica are lost. */
    public void forceRemove(ClusterNode node) {
        leave(node, LeaveRequest.newBuilder().setForce(true));
    }

    private void leave(ClusterNode node, LeaveRequest.Builder request) {
        EncryptionAdmin keys = new EncryptionAdmin(access);
        keys.retire(node);
        try {
            access.cluster(
                    node.cluster(),
                    MembersGrpc.getLeaveMethod(),
                    request.setNodeId(node.id()).build());
        } catch (FsException | CommandFailure e) {
            // If the cluster did not respond, it may have accepted the removal.
            if (!(e instanceof CommandFailure failure && failure.exitCode() == ExitCode.UNAVAILABLE)) {
                keys.cancelRetirement(node);
            }
            throw e;
        }
    }

    /**
     * Starts the removal of an empty node.
     *
     * @throws CommandFailure if it still has chunks
     */
    public void removeEmpty(ClusterNode node) {
        requireEmpty(node.listed());
        remove(node);
    }

    /** Prepares the promotion of a node, without asking the leader of its cluster. */
    public NodePromotion promotion(String name) {
        return NodePromotion.of(access, name);
    }

    /**
     * A dead node is exempt, because its chunks cannot be drained. An unreachable node is not, because the cluster only
     * checks a dead node for last replicas.
     */
    static void requireEmpty(ListedNode node) {
        if (!node.getHoldsChunks()
                || node.getRecord().getState() == NodeState.GONE
                || node.getHealth() == Health.DEAD) {
            return;
        }
        String name = node.getRecord().getName();
        // A new leader does not know the size until the node has reported to it.
        String size = node.getChunkBytes() == 0 ? "chunks" : Quantities.describeBytes(node.getChunkBytes());
        String cause = "node " + name + " still stores " + size;
        String drain = "dbfs node drain " + name + " --wait";
        if (node.getHealth() != Health.SUSPECT) {
            throw CommandFailure.failed(cause + "; first run: " + drain);
        }
        String ending = node.getMaintenanceMillis() == 0 ? "" : "run dbfs node maintenance " + name + " --end and ";
        String timeout = node.getRecord().getStopped() ? "restart_timeout" : "dead_after";
        throw CommandFailure.failed(cause + ", and is unreachable but not yet declared dead; " + ending
                + "retry when dbfs node list shows it as DEAD (after `" + timeout + "`), or first run: " + drain);
    }

    /**
     * Returns the background work of the clusters in a status.
     *
     * @param paths finds the paths of inodes; other files are named by their inode
     */
    public List<TaskOverview> tasks(GetStatusReply status, Function<Set<Long>, Map<Long, List<String>>> paths) {
        Map<String, ListTasksReply> replies = new LinkedHashMap<>();
        for (ClusterStatus cluster : status.getClustersList()) {
            replies.put(
                    cluster.getName(),
                    access.cluster(cluster, MembersGrpc.getListTasksMethod(), ListTasksRequest.getDefaultInstance()));
        }
        Map<Long, List<String>> names = paths.apply(
                replies.values().stream().flatMap(TaskOverview::files).collect(Collectors.toSet()));
        return replies.entrySet().stream()
                .map(reply -> TaskOverview.of(reply.getKey(), reply.getValue(), names))
                .toList();
    }
}
