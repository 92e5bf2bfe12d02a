package io.dbfs.rpc.leader;

import io.dbfs.common.ClusterId;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locates a cluster's leader through the supernode. The supernode notices a new leader with a delay, so when the leader it names
 * fails, the cluster's other nodes are tried in turn.
 */
final class RouteLocator extends FollowedLeader {
    private static final Logger LOG = LoggerFactory.getLogger(RouteLocator.class);

    private final ClusterId cluster;
    private final boolean forContents;
    private final GroupCalls supernode;
    private volatile String suspect = "";
    private volatile int turn;

    /** {@code forContents}: locate the cluster that serves the files of this one, which is its mirror after a fail-over. */
    RouteLocator(ClusterId cluster, boolean forContents, GroupCalls supernode, LongSupplier nanoTime) {
        super("", nanoTime);
        this.forContents = forContents;
        this.cluster = cluster;
        this.supernode = supernode;
    }

    @Override
    public String locate(long deadlineNanos) {
        String leader = current();
        if (leader.isEmpty()) {
            GetRoutesRequest request = GetRoutesRequest.newBuilder()
                    .addClusterIds(cluster.value())
                    .setForContents(forContents)
                    .build();
            GetRoutesReply reply =
                    supernode.call(RemoteCall.of(RegistryGrpc.getGetRoutesMethod(), request), deadlineNanos);
            leader = choose(reply.getRoutesCount() == 0 ? Route.getDefaultInstance() : reply.getRoutes(0));
            adopt("", leader);
        }
        return leader;
    }

    private String choose(Route route) {
        String leader = route.getLeader();
        if (!leader.isEmpty() && !leader.equals(suspect) && !isAvoided(leader)) {
            return leader;
        }
        String next =
                next(route.getNodesList().stream().map(NodeAddress::getAddress).toList());
        LOG.debug("trying cluster {} at {}; its leader was {}", cluster, next, leader);
        // It may have been slow rather than dead: allow it in the next round.
        suspect = "";
        return next;
    }

    /** The next node in turn, skipping the suspect and those that did not reply recently, unless all are such. */
    private String next(List<String> nodes) {
        String fallback = suspect;
        for (int i = 0; i < nodes.size(); i++) {
            String address = nodes.get(Math.floorMod(turn + i, nodes.size()));
            if (!address.equals(suspect)) {
                if (!isAvoided(address)) {
                    return address;
                }
                fallback = address;
            }
        }
        return fallback;
    }

    @Override
    synchronized String after(String server) {
        suspect = server;
        turn = turn + 1;
        return "";
    }
}
