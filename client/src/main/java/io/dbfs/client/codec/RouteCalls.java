package io.dbfs.client.codec;

import io.dbfs.client.model.ClusterRoute;
import io.dbfs.common.ClusterId;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import io.dbfs.proto.WireGrpc;

/** Requests that locate the leader of a group. */
public final class RouteCalls {
    private RouteCalls() {}

    /**
     * Asks the supernode for a cluster's leader and nodes.
     *
     * @param forContents those of its mirror once that serves the cluster's files
     */
    public static RemoteCall<ClusterRoute> route(ClusterId cluster, boolean forContents) {
        return RemoteCall.of(
                        RegistryGrpc.getGetRoutesMethod(),
                        GetRoutesRequest.newBuilder()
                                .addClusterIds(cluster.value())
                                .setForContents(forContents)
                                .build(),
                        GetRoutesReply::getRefusal)
                .map(reply -> reply.getRoutesCount() == 0 ? ClusterRoute.UNKNOWN : route(reply.getRoutes(0)));
    }

    private static ClusterRoute route(Route route) {
        return new ClusterRoute(
                route.getLeader(),
                route.getNodesList().stream().map(NodeAddress::getAddress).toList());
    }

    /** Checks whether a process responds; needs neither disk nor quorum. */
    public static RemoteCall<?> probe() {
        return RemoteCall.of(
                WireGrpc.getDescribeMethod(),
                DescribeRequest.getDefaultInstance(),
                reply -> Refusal.getDefaultInstance());
    }
}
