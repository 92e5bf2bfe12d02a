package io.dbfs.cli.member;

import io.dbfs.cli.system.SystemAccess;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DrainReply;
import io.dbfs.proto.DrainRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.LeaveReply;
import io.dbfs.proto.LeaveRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.MaintainReply;
import io.dbfs.proto.MaintainRequest;
import io.dbfs.proto.MembersGrpc;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A storage node.
 *
 * @param listed as the cluster's leader knows it
 */
public record ClusterNode(ClusterStatus cluster, ListedNode listed) {
    /** The nodes of the selected clusters. */
    public static List<ClusterNode> all(SystemAccess access) {
        return all(access, access.ledStatus());
    }

    /** The nodes of the clusters in a status. */
    public static List<ClusterNode> all(SystemAccess access, GetStatusReply status) {
        return status.getClustersList().stream()
                .flatMap(cluster -> access.nodes(cluster).stream().map(node -> new ClusterNode(cluster, node)))
                .toList();
    }

    /**
     * The node of this name in the selected clusters.
     *
     * @throws CommandFailure if there is none, or several
     */
    public static ClusterNode named(SystemAccess access, String name) {
        List<ClusterNode> nodes = all(access);
        List<ClusterNode> found =
                nodes.stream().filter(node -> node.name().equals(name)).toList();
        if (found.isEmpty()) {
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
     * The same node as its leader lists it now.
     *
     * @throws CommandFailure if it was removed
     */
    public ListedNode current(SystemAccess access) {
        return access.nodes(cluster).stream()
                .filter(node ->
                        node.getRecord().getNodeId() == listed.getRecord().getNodeId())
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed("node " + name() + " was removed"));
    }

    /** Unique in its cluster. */
    public String name() {
        return listed.getRecord().getName();
    }

    /**
     * Begins to have its chunks copied to the others, or has it store chunks again.
     *
     * @throws io.dbfs.common.FsException if the cluster needs it, with the reason
     */
    public void drain(SystemAccess access, boolean undo) {
        DrainReply unused = access.cluster(
                cluster,
                MembersGrpc.getDrainMethod(),
                DrainRequest.newBuilder()
                        .setNodeId(listed.getRecord().getNodeId())
                        .setUndo(undo)
                        .build());
    }

    /**
     * Expects it to be silent for so long from now on; zero: no longer.
     *
     * @throws io.dbfs.common.FsException if it is too long
     */
    public void maintain(SystemAccess access, Duration duration) {
        MaintainReply unused = access.cluster(
                cluster,
                MembersGrpc.getMaintainMethod(),
                MaintainRequest.newBuilder()
                        .setNodeId(listed.getRecord().getNodeId())
                        .setDurationMillis(duration.toMillis())
                        .build());
    }

    /**
     * Begins to remove it: its chunks are re-replicated to the others, then the cluster no longer lists it.
     *
     * @param force does not wait for its chunks: those that are nowhere else are lost
     * @throws io.dbfs.common.FsException if the cluster needs it, with the reason
     */
    public void remove(SystemAccess access, boolean force) {
        LeaveReply unused = access.cluster(
                cluster,
                MembersGrpc.getLeaveMethod(),
                LeaveRequest.newBuilder()
                        .setNodeId(listed.getRecord().getNodeId())
                        .setForce(force)
                        .build());
    }
}
