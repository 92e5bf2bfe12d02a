package io.dbfs.cluster.node;

import io.dbfs.cluster.member.ApiLocator;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.security.CapabilityKey;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.proto.CapabilitiesGrpc;
import io.dbfs.proto.FindDeletedRequest;
import io.dbfs.proto.GetCapabilityKeysRequest;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeReportReply;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.Route;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RemoteCall;
import io.dbfs.rpc.leader.SupernodeContact;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The requests of nodes to the supernode, without retries. Blocks. Thread-safe. */
final class SupernodeRequests {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final GroupCalls supernode;
    private final SupernodeAddresses addresses;

    private volatile boolean unknownCluster;
    private volatile Optional<SupernodeContact> trouble = Optional.empty();

    /** {@code addresses} may be empty; every call fails then. Replies to reports keep them up to date. */
    SupernodeRequests(Channels channels, SupernodeAddresses addresses) {
        this.supernode = GroupCalls.among("supernode", this::candidates, channels::calls, TIMEOUT);
        this.addresses = addresses;
    }

    /** Sends a report. Fails with an FsException if no supernode accepted it. */
    NodeReportReply report(NodeReport report) {
        NodeReportReply reply = call(RegistryGrpc.getReportNodeMethod(), report);
        addresses.learn(reply.getSupernodesList());
        return reply;
    }

    /** Fetches the keys of capabilities if the reply to a report mentions a new one. Fails as {@link #report}. */
    void refresh(CapabilityKeys keys, NodeReportReply reply) {
        if (reply.getCapabilityKey() != keys.newest()) {
            keys.replace(capabilityKeys());
        }
    }

    private List<CapabilityKey> capabilityKeys() {
        return call(CapabilitiesGrpc.getGetCapabilityKeysMethod(), GetCapabilityKeysRequest.getDefaultInstance())
                .getKeysList()
                .stream()
                .map(key -> new CapabilityKey(key.getNumber(), key.getSecret().toByteArray()))
                .toList();
    }

    /** Whether a file is known to have been deleted. Fails as {@link #report}. */
    boolean isDeleted(InodeId inode) {
        return call(
                        NamespaceChecksGrpc.getFindDeletedMethod(),
                        FindDeletedRequest.newBuilder().setInode(inode.value()).build())
                .getDeleted();
    }

    /** Finds a cluster's leader; empty if the cluster is unknown or has none, or if no supernode answers. */
    ApiLocator locatorOf(String cluster) {
        GetRoutesRequest request =
                GetRoutesRequest.newBuilder().setClusterName(cluster).build();
        return () -> {
            try {
                List<Route> routes =
                        call(RegistryGrpc.getGetRoutesMethod(), request).getRoutesList();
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
    List<String> nodesOf(String cluster) {
        GetRoutesRequest request =
                GetRoutesRequest.newBuilder().setClusterName(cluster).build();
        try {
            return call(RegistryGrpc.getGetRoutesMethod(), request).getRoutesList().stream()
                    .filter(route -> route.getClusterName().equals(cluster))
                    .flatMap(route -> route.getNodesList().stream())
                    .map(NodeAddress::getAddress)
                    .toList();
        } catch (FsException unknown) {
            return List.of();
        }
    }

    /** Whether the cluster was unknown to the supernode at the last look-up of its leader. */
    boolean isClusterUnknown() {
        return unknownCluster;
    }

    /** Why the last call got no answer; empty if it was answered, even with a refusal. */
    Optional<SupernodeContact> trouble() {
        return trouble;
    }

    private Collection<String> candidates(String leader) {
        return Stream.concat(Stream.of(leader), addresses.get().stream())
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }

    private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
        if (addresses.get().isEmpty()) {
            throw new FsException(Errno.ENOTCONN, "no supernode is configured");
        }
        SupernodeContact contact = new SupernodeContact();
        try {
            return supernode.callOnce(RemoteCall.of(method, request), contact);
        } finally {
            trouble = Optional.of(contact).filter(SupernodeContact::hasFailed);
        }
    }
}
