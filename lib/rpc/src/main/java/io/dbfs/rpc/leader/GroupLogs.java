package io.dbfs.rpc.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import io.dbfs.rpc.Channels;
import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The groups of a system, each with a change log: the namespace and the clusters. Thread-safe. */
public final class GroupLogs {
    /** The group ID of the namespace. All other IDs are those of clusters. */
    public static final int NAMES = 0;

    private static final Logger LOG = LoggerFactory.getLogger(GroupLogs.class);
    private static final long TIMEOUT_SECONDS = 5;
    private static final long REFRESH_SECONDS = 5;

    private final Supplier<List<String>> supernodes;
    private final Channels channels;
    private final ScheduledExecutorService timer;
    private volatile Map<Integer, List<String>> replicas = Map.of();
    private volatile Map<Integer, List<String>> servers = Map.of();
    private volatile Map<Integer, String> names = Map.of();

    private volatile boolean isStopped;

    @GuardedBy("this")
    private boolean refreshes;

    /**
     * Does not take ownership of what it is given.
     *
     * @param supernodes host:port of each supernode process
     * @param timer runs calls that block for some seconds
     */
    public GroupLogs(Supplier<List<String>> supernodes, Channels channels, ScheduledExecutorService timer) {
        this.supernodes = supernodes;
        this.channels = channels;
        this.timer = timer;
    }

    /**
     * The groups: {@link #NAMES} and the ids of the clusters. The first call asks a supernode, and blocks; later ones return what was
     * known some seconds ago.
     *
     * @throws FsException ETIMEDOUT if no supernode answers
     */
    public Set<Integer> groups() {
        synchronized (this) {
            if (refreshes) {
                return replicas.keySet();
            }
        }
        refresh();
        synchronized (this) {
            if (!refreshes) {
                refreshes = true;
                Future<?> _ = timer.scheduleWithFixedDelay(
                        this::refreshLater, REFRESH_SECONDS, REFRESH_SECONDS, TimeUnit.SECONDS);
            }
        }
        return replicas.keySet();
    }

    private void refreshLater() {
        try {
            refresh();
        } catch (FsException e) {
            LOG.debug("{}", e.getMessage());
        }
    }

    /**
     * Fetches the current groups from the supernode. Blocks.
     *
     * @throws FsException ETIMEDOUT if none answers
     */
    public void refresh() {
        for (String supernode : supernodes.get()) {
            if (isStopped) {
                break;
            }
            try {
                GetRoutesReply all = routes(supernode, /* forContents= */ false);
                GetRoutesReply serving = routes(supernode, /* forContents= */ true);
                if (!Refusals.refused(all.getRefusal()) && !Refusals.refused(serving.getRefusal())) {
                    replicas = replicas(all);
                    servers = replicas(serving);
                    names = all.getRoutesList().stream()
                            .collect(Collectors.toUnmodifiableMap(Route::getClusterId, Route::getClusterName));
                    return;
                }
            } catch (StatusRuntimeException e) {
                // The next one may answer.
            }
        }
        throw new FsException(Errno.ETIMEDOUT, "no supernode returned the list of clusters");
    }

    private GetRoutesReply routes(String supernode, boolean forContents) {
        return RegistryGrpc.newBlockingStub(channels.calls(supernode))
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .getRoutes(GetRoutesRequest.newBuilder()
                        .setForContents(forContents)
                        .build());
    }

    private Map<Integer, List<String>> replicas(GetRoutesReply reply) {
        Map<Integer, List<String>> all = new HashMap<>();
        all.put(NAMES, supernodes.get());
        for (Route route : reply.getRoutesList()) {
            all.put(
                    route.getClusterId(),
                    route.getNodesList().stream().map(NodeAddress::getAddress).toList());
        }
        return Map.copyOf(all);
    }

    /** Returns the name of a group for use in a message. */
    public String describe(int group) {
        return group == NAMES ? "the supernode" : "cluster " + names.getOrDefault(group, Integer.toString(group));
    }

    /** host:port of the APIs of a group's replicas, as known; maybe none. */
    public List<String> replicas(int group) {
        return replicas.getOrDefault(group, List.of());
    }

    /**
     * Returns host:port of the nodes that serve this home cluster's files, which after a failover are those of its
     * mirror. The list may be empty.
     */
    public List<String> servers(int home) {
        return servers.getOrDefault(home, List.of());
    }

    /** Follows one of the groups that {@link #groups} returned. */
    public LogFollower follow(int group, FollowRequest start, LogFollower.Consumer consumer) {
        return new LogFollower(channels, () -> replicas(group), timer, start, consumer);
    }

    /** Aborts the calls that are trying one server after another, because this process is stopping. */
    public void stop() {
        isStopped = true;
    }

    public boolean isStopped() {
        return isStopped;
    }
}
