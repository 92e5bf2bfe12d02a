package io.dbfs.cluster.supernode;

import io.dbfs.cluster.leader.group.ApiLocator;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.refusal.NotLeaderRefusal;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.proto.CapabilitiesGrpc;
import io.dbfs.proto.GetCapabilityKeysReply;
import io.dbfs.proto.GetCapabilityKeysRequest;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.RegistryGrpc.RegistryBlockingStub;
import io.dbfs.proto.Route;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.SupernodeContact;
import io.dbfs.rpc.capability.CapabilityKey;
import io.dbfs.rpc.wire.call.WireChannel;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Client of the supernode for nodes. Blocks. Thread-safe. */
public final class Supernodes {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int HOPS_MAX = 3;

    private final Channels channels;
    private final SupernodeAddresses addresses;
    private volatile String leader = "";
    private volatile boolean unknownCluster;
    private volatile Optional<SupernodeContact> trouble = Optional.empty();

    /** {@code addresses} may be empty; every call fails then. Replies to reports keep them up to date. */
    public Supernodes(Channels channels, SupernodeAddresses addresses) {
        this.channels = channels;
        this.addresses = addresses;
    }

    /** Sends a report. Fails with an FsException if no supernode accepted it. */
    public NodeReportReply report(NodeReport report) {
        NodeReportReply reply = call(channel -> registry(channel).reportNode(report), NodeReportReply::getRefusal);
        addresses.learn(reply.getSupernodesList());
        return reply;
    }

    /** The keys of capabilities, the newest last. Fails as {@link #report}. */
    public List<CapabilityKey> capabilityKeys() {
        return call(
                        channel -> CapabilitiesGrpc.newBlockingStub(channel)
                                .withOption(WireChannel.TIMEOUT_NANOS, TIMEOUT.toNanos())
                                .getCapabilityKeys(GetCapabilityKeysRequest.getDefaultInstance()),
                        GetCapabilityKeysReply::getRefusal)
                .getKeysList()
                .stream()
                .map(key -> new CapabilityKey(key.getNumber(), key.getSecret().toByteArray()))
                .toList();
    }

    private static RegistryBlockingStub registry(Channel channel) {
        return RegistryGrpc.newBlockingStub(channel).withOption(WireChannel.TIMEOUT_NANOS, TIMEOUT.toNanos());
    }

    /** Finds a cluster's leader; empty if the cluster is unknown or has none, or if no supernode answers. */
    public ApiLocator locatorOf(String cluster) {
        GetRoutesRequest request =
                GetRoutesRequest.newBuilder().setClusterName(cluster).build();
        return () -> {
            try {
                List<Route> routes = call(channel -> registry(channel).getRoutes(request), GetRoutesReply::getRefusal)
                        .getRoutesList();
                unknownCluster = routes.isEmpty();
                return routes.stream()
                        .filter(route -> route.getClusterName().equals(cluster))
                        .map(Route::getLeader)
                        .filter(address -> !address.isEmpty())
                        .findFirst();
            } catch (FsException unknown) {
                return Optional.empty();
            }
        };
    }

    /** "host:port" of a cluster's nodes; empty if the cluster is unknown or no supernode answers. */
    public List<String> nodesOf(String cluster) {
        GetRoutesRequest request =
                GetRoutesRequest.newBuilder().setClusterName(cluster).build();
        try {
            return call(channel -> registry(channel).getRoutes(request), GetRoutesReply::getRefusal)
                    .getRoutesList()
                    .stream()
                    .filter(route -> route.getClusterName().equals(cluster))
                    .flatMap(route -> route.getNodesList().stream())
                    .map(NodeAddress::getAddress)
                    .toList();
        } catch (FsException unknown) {
            return List.of();
        }
    }

    /** Whether the cluster was unknown to the supernode at the last look-up of its leader. */
    public boolean isClusterUnknown() {
        return unknownCluster;
    }

    /** Why the last call got no answer; empty if it was answered, even with a refusal. */
    public Optional<SupernodeContact> trouble() {
        return trouble;
    }

    private <T> T call(Function<Channel, T> method, Function<T, Refusal> refusal) {
        List<String> known = addresses.get();
        if (known.isEmpty()) {
            throw new FsException(Errno.ENOTCONN, "no supernode is configured");
        }
        SupernodeContact contact = new SupernodeContact();
        Set<String> order = new LinkedHashSet<>();
        if (!leader.isEmpty()) {
            order.add(leader);
        }
        order.addAll(known);
        for (String address : order) {
            Optional<T> reply = follow(address, method, refusal, contact);
            if (reply.isPresent()) {
                return reply.get();
            }
        }
        leader = "";
        trouble = Optional.of(contact);
        throw new FsException(contact.isForeign() ? Errno.EXDEV : Errno.ENOTCONN, contact.explain());
    }

    /**
     * Calls a supernode and follows redirects to the leader; empty if no leader answered.
     *
     * @throws FsException the leader's refusal
     */
    private <T> Optional<T> follow(
            String first, Function<Channel, T> method, Function<T, Refusal> refusal, SupernodeContact contact) {
        String address = first;
        for (int hop = 0; hop < HOPS_MAX; hop++) {
            try {
                T reply = method.apply(channels.calls(address));
                trouble = Optional.empty();
                Refusals.check(refusal.apply(reply));
                leader = address;
                return Optional.of(reply);
            } catch (NotLeaderRefusal elsewhere) {
                if (elsewhere.leader().isEmpty()) {
                    break;
                }
                address = elsewhere.leader();
            } catch (StatusRuntimeException failure) {
                contact.failed(address, failure.getStatus());
                return Optional.empty();
            }
        }
        contact.withoutLeader(first);
        return Optional.empty();
    }
}
