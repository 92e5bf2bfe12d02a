package io.dbfs.admin.status;

import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListSlowRequestsReply;
import io.dbfs.proto.ListSlowRequestsRequest;
import io.dbfs.proto.MountStatus;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.SlowRequest;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Queries supernode processes and storage nodes for their slow requests. This needs no leader. */
final class SlowServers {
    /** Limits how long an unresponsive server delays the result. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final GetStatusReply status;
    /** Keyed by address. */
    private final Map<String, String> names = new TreeMap<>();

    private SlowServers(GetStatusReply status) {
        this.status = status;
        status.getSupernodesList().stream()
                .filter(supernode -> supernode.getReplica().getState() != ReplicaState.REPLICA_UNREACHABLE)
                .forEach(supernode -> names.put(supernode.getAddress(), "supernode " + supernode.getAddress()));
        status.getClustersList().stream()
                .flatMap(cluster -> cluster.getNodesList().stream())
                .filter(node ->
                        node.getHealth() != Health.DEAD && !node.getDisk().getChunksOnly())
                .forEach(node -> names.put(node.getAddress(), "node " + node.getName()));
    }

    /**
     * The slow requests of all servers.
     *
     * @param warnings receives the names of those that do not answer
     */
    static List<SlowView> ask(SystemAccess access, GetStatusReply status, Consumer<String> warnings) {
        SlowServers servers = new SlowServers(status);
        Map<String, ListSlowRequestsReply> replies = access.each(
                servers.names.keySet(),
                WireGrpc.getListSlowRequestsMethod(),
                ListSlowRequestsRequest.getDefaultInstance(),
                TIMEOUT);
        List<SlowView> slow = new ArrayList<>();
        servers.names.forEach((address, name) -> {
            ListSlowRequestsReply reply = replies.get(address);
            if (reply == null) {
                warnings.accept(name + " did not respond within " + TIMEOUT.toSeconds() + " s");
            } else {
                reply.getRequestsList().forEach(request -> slow.add(servers.view(address, request)));
            }
        });

        return slow;
    }

    private SlowView view(String address, SlowRequest request) {
        return new SlowView(
                request.getBusyMillis() / 1000.0,
                HostPort.parse(address).host(),
                null,
                // Strip the package name.
                request.getKind().substring(request.getKind().lastIndexOf('.') + 1),
                null,
                waitsFor(request),
                names.get(address),
                request.getCaller().isEmpty() ? null : request.getCaller());
    }

    private @Nullable String waitsFor(SlowRequest request) {
        if (request.getWaitsFor().isEmpty()) {
            return null;
        }
        String mounts = request.getSessionsList().stream().map(this::mount).collect(Collectors.joining(", "));
        return request.getWaitsFor() + (mounts.isEmpty() ? "" : ": " + mounts);
    }

    private String mount(long session) {
        return status.getMountsList().stream()
                .filter(mount -> mount.getSession() == session)
                .findFirst()
                .map((MountStatus mount) -> mount.getHost() + ":" + mount.getMountPoint())
                .orElse("session " + Long.toUnsignedString(session));
    }
}
