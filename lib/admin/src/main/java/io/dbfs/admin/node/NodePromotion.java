package io.dbfs.admin.node;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Refusals;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodePromotionGrpc;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.PromoteNodeReply;
import io.dbfs.proto.PromoteNodeRequest;
import java.time.Duration;
import java.util.List;

/** The promotion of a node whose cluster has no leader, and which is therefore found through the supernode. */
public record NodePromotion(SystemAccess access, ClusterStatus cluster, NodeStatus node) {
    /** The node first tries to reach the others, and then holds an election. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** Finds the node of this name in the selected clusters, and fails if there is none or several. */
    static NodePromotion of(SystemAccess access, String name) {
        List<NodePromotion> found = access.status().getClustersList().stream()
                .flatMap(cluster -> cluster.getNodesList().stream()
                        .filter(node -> node.getName().equals(name))
                        .map(node -> new NodePromotion(access, cluster, node)))
                .toList();
        if (found.isEmpty()) {
            throw CommandFailure.failed("no node named " + name
                    + " has reported to the supernode; start it, and check its name with: dbfs status");
        }
        if (found.size() > 1) {
            throw CommandFailure.usage("several clusters have a node named " + name + "; use --cluster NAME");
        }
        return found.get(0);
    }

    /** Makes the node the only voter, and removes the nodes that do not respond to it. */
    public PromoteNodeReply run() {
        PromoteNodeRequest request = PromoteNodeRequest.newBuilder()
                .addAllAddresses(cluster.getNodesList().stream()
                        .map(NodeStatus::getAddress)
                        .toList())
                .build();
        PromoteNodeReply reply = node.getHealth() == Health.HEALTHY
                ? access.each(List.of(node.getAddress()), NodePromotionGrpc.getPromoteNodeMethod(), request, TIMEOUT)
                        .get(node.getAddress())
                : null;
        if (reply == null) {
            throw CommandFailure.unavailable("node " + node.getName()
                    + " is not responding; start it with this release, or promote another node");
        }
        if (Refusals.refused(reply.getRefusal())) {
            throw CommandFailure.failed(reply.getRefusal().getMessage());
        }
        return reply;
    }
}
