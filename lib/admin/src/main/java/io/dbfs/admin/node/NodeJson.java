package io.dbfs.admin.node;

import com.google.gson.JsonObject;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.DiskFaults;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.SupernodeStatus;
import java.util.concurrent.TimeUnit;

/** A node as JSON. Members may be added, but not changed or removed. */
public final class NodeJson {
    private NodeJson() {}

    /**
     * Returns the object that {@code dbfs node list --json} prints.
     *
     * @param cluster with the load of its nodes
     */
    public static JsonObject of(ClusterStatus cluster, ListedNode node) {
        JsonObject object = new JsonObject();
        object.addProperty("cluster", cluster.getName());
        object.addProperty("id", node.getRecord().getNodeId());
        object.addProperty("name", node.getRecord().getName());
        object.addProperty("address", node.getRecord().getAddress());
        object.addProperty("host", node.getHost());
        object.addProperty("zone", node.getRecord().getZone());
        object.addProperty("state", NodeText.state(node));
        object.addProperty("silent_seconds", TimeUnit.MILLISECONDS.toSeconds(node.getSilentMillis()));
        object.addProperty(
                "draining",
                node.getRecord().getState() == NodeState.LEAVING
                        && node.getRecord().getDrained());
        object.addProperty("maintenance_seconds", TimeUnit.MILLISECONDS.toSeconds(node.getMaintenanceMillis()));
        object.addProperty("role", NodeText.role(node));
        object.addProperty("free_bytes", node.getUsableFreeBytes());
        object.addProperty("stored_bytes", node.getChunkBytes());
        DiskFacts disk = node.getRecord().getDisk();
        object.addProperty("disk_class", DiskClasses.text(disk.getDiskClass()));
        object.addProperty("metadata_only", disk.getMetadataOnly());
        object.addProperty("path", disk.getPath());
        object.addProperty("device", disk.getDevice());
        object.addProperty(
                "fault", DiskFaults.of(cluster).getOrDefault(node.getRecord().getName(), ""));
        cluster.getNodesList().stream()
                .filter(known -> known.getNodeId() == node.getRecord().getNodeId() && known.hasLoad())
                .findFirst()
                .ifPresent(known -> {
                    object.addProperty("cpu", known.getLoad().getCpu());
                    object.addProperty("disk_busy", known.getLoad().getDiskBusy());
                });
        return object;
    }

    /** Returns the object that {@code dbfs supernode list --json} prints. */
    public static JsonObject of(SupernodeStatus supernode) {
        JsonObject object = new JsonObject();
        object.addProperty("address", supernode.getAddress());
        object.addProperty("role", Replicas.role(supernode));
        object.addProperty("state", Replicas.state(supernode.getReplica()));
        object.addProperty("version", supernode.getVersion());
        return object;
    }
}
