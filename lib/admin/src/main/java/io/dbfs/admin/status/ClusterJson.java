package io.dbfs.admin.status;

import com.google.gson.JsonObject;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;

/** A cluster as {@code dbfs cluster list --json} prints it. Members may be added, but not changed or removed. */
public final class ClusterJson {
    private ClusterJson() {}

    public static JsonObject of(ClusterStatus cluster) {
        JsonObject object = new JsonObject();
        object.addProperty("name", cluster.getName());
        object.addProperty("leader", cluster.getLeader());
        object.addProperty("nodes", cluster.getNodesCount());
        object.addProperty("healthy_nodes", healthy(cluster));
        object.addProperty("files", cluster.getFigures().getFiles());
        object.addProperty("free_bytes", cluster.getFreeBytes());
        if (cluster.getPair().getPartner().isEmpty()) {
            return object;
        }
        object.addProperty("partner", cluster.getPair().getPartner());
        object.addProperty("serves", cluster.getPair().getServes());
        object.addProperty("detached", cluster.getPair().getDetached());
        object.addProperty("sync", cluster.getPair().getSync());
        object.addProperty("in_sync", cluster.getPair().getInSync());
        object.addProperty("awaits_partner", cluster.getPair().getAwaitsPartner());
        if (cluster.getPair().hasLag()) {
            object.addProperty("lag_files", cluster.getPair().getLag().getFiles());
            object.addProperty("lag_bytes", cluster.getPair().getLag().getBytes());
            object.addProperty("lag_seconds", cluster.getPair().getLag().getMillis() / 1000.0);
            object.addProperty("compares", cluster.getPair().getLag().getCompares());
            object.addProperty("trouble", cluster.getPair().getLag().getTrouble());
        }
        return object;
    }

    /** Returns the number of healthy nodes. */
    public static long healthy(ClusterStatus cluster) {
        return cluster.getNodesList().stream()
                .filter(node -> node.getHealth() == Health.HEALTHY)
                .count();
    }
}
