package io.dbfs.rpc.leader;

import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locates a cluster's leader through the supernode. The supernode notices a new leader with a delay, so when the leader it names
 * fails, the cluster's other nodes are tried in turn. So are the nodes of its last reply while the supernode is
 * unavailable, because a mount that cannot find a running cluster loses its locks.
 */
final class RouteLocator extends FollowedLeader {
    private static final Logger LOG = LoggerFactory.getLogger(RouteLocator.class);

    private final ClusterId cluster;
    private final boolean forContents;
    private final GroupCalls supernode;
    private final LongSupplier nanoTime;
    private final AtomicInteger attemptsWithoutSupernode = new AtomicInteger();
    private volatile Route knownNodes = Route.getDefaultInstance();
    private volatile Optional<String> name = Optional.empty();
    private volatile String suspect = "";
    private volatile int turn;

    /**
     * {@code forContents}: locate the cluster that serves the files of this one, which is its mirror after a failover.
     */
    RouteLocator(ClusterId cluster, boolean forContents, GroupCalls supernode, LongSupplier nanoTime) {
        super("", nanoTime);
        this.forContents = forContents;
        this.cluster = cluster;
        this.nanoTime = nanoTime;
        this.supernode = supernode;
    }

    @Override
    public String locate(long deadlineNanos) {
        String leader = current();
        if (leader.isEmpty()) {
            leader = choose(route(deadlineNanos));
            adopt("", leader);
        }
        return leader;
    }

    @Override
    public Optional<String> name() {
        return name;
    }

    private Route route(long deadlineNanos) {
        Route known = knownNodes;
        if (attemptsWithoutSupernode.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            return known;
        }
        GetRoutesRequest request = GetRoutesRequest.newBuilder()
                .addClusterIds(cluster.value())
                .setForContents(forContents)
                .build();
        long reservedForNodes = known.getNodesCount() == 0 ? 0 : (deadlineNanos - nanoTime.getAsLong()) / 2;
        try {
            GetRoutesReply reply = supernode.call(
                    RemoteCall.of(RegistryGrpc.getGetRoutesMethod(), request), deadlineNanos - reservedForNodes);
            Route route = reply.getRoutesCount() == 0 ? Route.getDefaultInstance() : reply.getRoutes(0);
            if (!route.getClusterName().isEmpty()) {
                name = Optional.of("cluster " + route.getClusterName());
            }
            if (route.getNodesCount() == 0) {
                return known.toBuilder().setLeader(route.getLeader()).build();
            }
            knownNodes = route.toBuilder().clearLeader().build();
            return route;
        } catch (FsException e) {
            if (e.errno() != Errno.ETIMEDOUT || known.getNodesCount() == 0) {
                throw e;
            }
            attemptsWithoutSupernode.set(known.getNodesCount() - 1);
            return known;
        }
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
