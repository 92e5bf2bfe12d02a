package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.cluster.contents.state.ContentsTables;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.InternalOutcome;
import io.dbfs.proto.JoinNode;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.RemoveNode;
import io.dbfs.proto.RetireReplicaRequest;
import io.dbfs.proto.SetDisk;
import io.dbfs.proto.SetMaintenance;
import io.dbfs.proto.SetNodeState;
import io.dbfs.proto.SetZone;
import org.jspecify.annotations.Nullable;

/** Commands on the node table. */
final class NodeCommands {
    private NodeCommands() {}

    /** Assigns an id to a new node name; updates the addresses of an existing one. */
    static InternalOutcome join(ContentsState state, JoinNode command) {
        JoinRequest request = command.getRequest();
        requireSameCluster(state, request);
        NodeRecord existing = state.nodeNamed(request.getName());
        requireSameNode(existing, request);
        int id = existing == null ? nextId(state) : existing.getNodeId();
        NodeRecord before = existing == null ? NodeRecord.getDefaultInstance() : existing;
        NodeRecord.Builder joined = NodeRecord.newBuilder();
        if (before.hasDisk()) {
            joined.setDisk(before.getDisk());
        }
        state.putNode(joined.setNodeId(id)
                .setName(request.getName())
                .setAddress(request.getAddress())
                .setRaftAddress(request.getRaftAddress())
                .setHost(request.getHost())
                .setState(before.getState())
                .setDrained(before.getDrained())
                .setForced(before.getForced())
                .setZone(before.getZone())
                .setMaintenanceUntilMillis(before.getMaintenanceUntilMillis())
                .build());
        return InternalOutcome.newBuilder().setNodeId(id).build();
    }

    static void setState(ContentsState state, SetNodeState command) {
        NodeRecord node = require(state, command.getNodeId());
        if (command.getAutomatic()
                && (node.getState() == NodeState.LEAVING || command.getState() == NodeState.LEAVING)) {
            state.putNode(node.toBuilder().setStopped(command.getStopped()).build());
            return;
        }
        state.putNode(node.toBuilder()
                .setState(command.getState())
                .setStopped(command.getStopped())
                .setDrained(command.getDrained())
                .setForced(command.getForced())
                .build());
    }

    static void setMaintenance(ContentsState state, SetMaintenance command) {
        state.putNode(require(state, command.getNodeId()).toBuilder()
                .setMaintenanceUntilMillis(command.getUntilMillis())
                .build());
    }

    static void setZone(ContentsState state, SetZone command) {
        state.putNode(require(state, command.getNodeId()).toBuilder()
                .setZone(command.getZone())
                .build());
    }

    static void setDisk(ContentsState state, SetDisk command) {
        state.putNode(require(state, command.getNodeId()).toBuilder()
                .setDisk(command.getDisk())
                .build());
    }

    static void retire(ContentsState state, RetireReplicaRequest command) {
        state.putNode(require(state, command.getNodeId()).toBuilder()
                .setRetiring(true)
                .build());
    }

    static void remove(ContentsState state, RemoveNode command) {
        NodeRecord node = require(state, command.getNodeId());
        if (!node.getForced()
                && ContentsTables.ON_NODE
                        .first(state.changes(), NodeChunk.first(command.getNodeId()), 1)
                        .isPresent()) {
            throw new FsException(Errno.EBUSY, "node " + command.getNodeId() + " still holds chunks");
        }
        state.removeNode(command.getNodeId());
    }

    static NodeRecord require(ContentsState state, int node) {
        return state.node(node).orElseThrow(() -> new FsException(Errno.ESTALE, "node " + node + " is unknown"));
    }

    private static int nextId(ContentsState state) {
        int id = state.cluster().getNextNodeId();
        state.cluster().setNextNodeId(id + 1);
        return id;
    }

    private static void requireSameCluster(ContentsState state, JoinRequest request) {
        String own = state.cluster().getClusterUuid();
        if (!request.getClusterUuid().isEmpty() && !request.getClusterUuid().equals(own)) {
            throw new FsException(
                    Errno.ESTALE,
                    "node " + request.getName() + " belongs to cluster " + request.getClusterUuid() + " (expected: "
                            + own + ")");
        }
    }

    private static void requireSameNode(@Nullable NodeRecord existing, JoinRequest request) {
        int existingId = existing == null ? 0 : existing.getNodeId();
        if (request.getNodeId() != 0 && request.getNodeId() != existingId) {
            throw new FsException(
                    Errno.ESTALE,
                    "node " + request.getName() + " has the ID " + request.getNodeId() + ", but the cluster lists "
                            + (existing == null ? "no node of that name" : "it with the ID " + existingId));
        }
        if (existing == null
                || request.getNodeId() != 0
                || (existing.getRetiring() && request.getRaftAddress().isEmpty())) {
            return;
        }
        boolean isFurtherDisk = existing.getRaftAddress().isEmpty();
        if (!existing.getRaftAddress().equals(request.getRaftAddress())
                || (isFurtherDisk && !existing.getAddress().equals(request.getAddress()))) {
            throw new FsException(
                    Errno.EEXIST,
                    "node name " + request.getName() + " is taken by "
                            + (isFurtherDisk ? existing.getAddress() : existing.getRaftAddress()));
        }
    }
}
