package io.dbfs.admin.connection;

import com.google.common.util.concurrent.ListenableFuture;
import io.dbfs.common.ClusterId;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetGatewaysRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import io.dbfs.proto.ListNodesRequest;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RemoteCall;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Access to a system: its status, and calls to its leaders, which are retried until a timeout. Thread-safe. */
public final class SystemAccess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SystemAccess.class);

    private final List<String> supernodes;
    private final Duration timeout;
    private final TransportSecurity security;
    private final FailureCauses causes;
    private final @Nullable String selectedCluster;
    private final Channels channels;
    private final SystemGroups groups;
    /** Keyed by home cluster. Each entry caches its leader. */
    private final Map<Integer, GroupCalls> contents = new ConcurrentHashMap<>();

    private @Nullable SystemAccess encrypted;

    /**
     * Connects on the first call.
     *
     * @param timeout how long to wait for a leader's answer
     * @param selectedCluster the only cluster that statuses list, or null for all
     */
    public SystemAccess(
            List<String> supernodes,
            Duration timeout,
            TransportSecurity security,
            FailureCauses causes,
            @Nullable String selectedCluster) {
        this.supernodes = List.copyOf(supernodes);
        this.timeout = timeout;
        this.security = security;
        this.causes = causes;
        this.selectedCluster = selectedCluster;
        channels = new Channels(security);
        // A responsive leader gets the whole timeout to answer; an unresponsive one a third of it.
        groups = new SystemGroups(
                () -> this.supernodes,
                channels::control,
                new RetryPolicy(timeout, timeout.dividedBy(3), timeout, Duration.ofMillis(20), Duration.ofMillis(500)));
    }

    /** Returns access for the calls that require TLS even while the system accepts plain connections. It is closed with this object. */
    public synchronized SystemAccess encrypted() {
        if (encrypted == null) {
            encrypted = new SystemAccess(supernodes, timeout, security.alwaysEncrypted(), causes, selectedCluster);
        }
        return encrypted;
    }

    /** Returns how long a call waits for a leader's answer. */
    public Duration timeout() {
        return timeout;
    }

    /**
     * The status with the selected clusters; the last known state with a refusal if there is no supernode leader.
     *
     * @throws CommandFailure if no supernode can be reached
     */
    public GetStatusReply status() {
        return selected(askStatus());
    }

    /**
     * The status from a leader.
     *
     * @throws CommandFailure if none answers within the timeout
     */
    public GetStatusReply statusFromLeader() {
        GetStatusReply status = askStatus();
        requireLeader(status);
        return selected(status);
    }

    /**
     * All clusters, even if one is selected.
     *
     * @throws CommandFailure if no leading supernode answers within the timeout
     */
    public List<ClusterStatus> allClusters() {
        GetStatusReply status = askStatus();
        requireLeader(status);
        return status.getClustersList();
    }

    private GetStatusReply askStatus() {
        try {
            return StatusClient.ask(channels, supernodes, timeout);
        } catch (CommandFailure failure) {
            throw explained(failure);
        }
    }

    /** Replaces the message if certificates are the true cause. */
    private CommandFailure explained(CommandFailure unreachable) {
        return causes.explainUnreachable().map(CommandFailure::unavailable).orElse(unreachable);
    }

    /**
     * Checks that the status is from a leader.
     *
     * @throws CommandFailure if it is only the last known state
     */
    public static void requireLeader(GetStatusReply status) {
        if (Refusals.refused(status.getRefusal())) {
            List<String> idle = Replicas.notRunning(status);
            throw CommandFailure.unavailable("no supernode leader responded; "
                    + (idle.isEmpty()
                            ? "check that a majority of the supernode processes is running and reachable from this host"
                            : String.join("; ", idle)));
        }
    }

    /** A cluster's nodes, by id. */
    public List<ListedNode> nodes(ClusterStatus cluster) {
        return cluster(cluster, MembersGrpc.getListNodesMethod(), ListNodesRequest.getDefaultInstance())
                .getNodesList();
    }

    /** The reply of a cluster's leader. */
    public <Q, A> A cluster(ClusterStatus cluster, MethodDescriptor<Q, A> method, Q request) {
        return timely(
                () -> noLeader("cluster " + cluster.getName()),
                () -> groups.clusterItself(new ClusterId(cluster.getClusterId()))
                        .call(method, request));
    }

    /** The reply of the leader that serves the files of this home cluster: its mirror's after a failover. */
    public <Q, A> A contents(int homeCluster, MethodDescriptor<Q, A> method, Q request) {
        GroupCalls cluster = contents.computeIfAbsent(homeCluster, id -> groups.cluster(new ClusterId(id)));
        return timely(() -> noLeader(cluster.toString()), () -> cluster.call(method, request));
    }

    private static String noLeader(String cluster) {
        return "the leader of " + cluster
                + " did not respond; check that a majority of its voting nodes is running (see: dbfs status)";
    }

    /** The system's gateways, storage nodes included: "host:port" of each. */
    public List<String> gateways() {
        return supernode(RegistryGrpc.getGetGatewaysMethod(), GetGatewaysRequest.getDefaultInstance())
                .getAddressesList();
    }

    /** Asks several processes at once, for at most the timeout. Those that do not answer are missing in the result. */
    public <Q, A> Map<String, A> each(Collection<String> addresses, MethodDescriptor<Q, A> method, Q request) {
        return each(addresses, method, request, timeout);
    }

    /** Calls several processes in parallel with the given timeout. */
    public <Q, A> Map<String, A> each(
            Collection<String> addresses, MethodDescriptor<Q, A> method, Q request, Duration maxWait) {
        CallOptions options = within(maxWait);
        Map<String, ListenableFuture<A>> calls = new TreeMap<>();
        addresses.forEach(address -> calls.put(address, begin(address, method, options, request)));
        return replies(calls);
    }

    /**
     * Asks several nodes at once, each with a request of its own, for at most the timeout. Dead nodes are not asked; they and those
     * that do not answer, or refuse, are missing in the result.
     */
    public <Q, A> Map<ListedNode, A> each(Map<ListedNode, Q> requests, MethodDescriptor<Q, A> method) {
        CallOptions options = within(timeout);
        Map<ListedNode, ListenableFuture<A>> calls = new LinkedHashMap<>();
        requests.forEach((node, request) -> {
            if (node.getHealth() != Health.DEAD) {
                calls.put(node, begin(node.getRecord().getAddress(), method, options, request));
            }
        });
        Map<ListedNode, A> replies = replies(calls);
        replies.values().removeIf(reply -> Refusals.refused(Refusals.in(reply)));
        return replies;
    }

    private static CallOptions within(Duration maxWait) {
        return CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(maxWait.toNanos(), TimeUnit.NANOSECONDS);
    }

    private <Q, A> ListenableFuture<A> begin(
            String address, MethodDescriptor<Q, A> method, CallOptions options, Q request) {
        return ClientCalls.futureUnaryCall(channels.control(address).newCall(method, options), request);
    }

    private <K, A> Map<K, A> replies(Map<K, ListenableFuture<A>> calls) {
        Map<K, A> replies = new LinkedHashMap<>();
        List<Throwable> failures = new ArrayList<>();
        calls.forEach((process, call) -> {
            try {
                replies.put(process, call.get());
            } catch (ExecutionException e) {
                LOG.debug("no answer from {}", process, e);
                failures.add(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        if (replies.isEmpty()) {
            failures.stream().filter(SystemAccess::isDenial).findFirst().ifPresent(this::throwIfExplainedDenial);
        }
        return replies;
    }

    private static boolean isDenial(Throwable failure) {
        return Status.fromThrowable(failure).getCode() == Status.Code.PERMISSION_DENIED;
    }

    private void throwIfExplainedDenial(Throwable failure) {
        Optional<String> cause = isDenial(failure) ? causes.explainDenial() : Optional.empty();
        if (cause.isPresent()) {
            throw CommandFailure.failed(cause.get());
        }
    }

    /** The reply of the supernode's leader. */
    public <Q, A> A supernode(MethodDescriptor<Q, A> method, Q request) {
        return supernode(RemoteCall.of(method, request));
    }

    private GetStatusReply selected(GetStatusReply status) {
        return selectedCluster == null
                ? status
                : status.toBuilder()
                        .clearClusters()
                        .addClusters(named(status, selectedCluster))
                        .build();
    }

    /** Returns a cluster by its name, or fails with the names that exist. */
    public static ClusterStatus named(GetStatusReply status, String name) {
        return status.getClustersList().stream()
                .filter(candidate -> candidate.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed(
                        "no cluster is named " + name + " (available: " + names(status.getClustersList()) + ")"));
    }

    private static String names(List<ClusterStatus> clusters) {
        return clusters.isEmpty()
                ? "none"
                : clusters.stream().map(ClusterStatus::getName).collect(Collectors.joining(", "));
    }

    private <T> T timely(Supplier<String> late, Supplier<T> call) {
        try {
            return call.get();
        } catch (FsException failure) {
            if (failure.errno() == Errno.ETIMEDOUT) {
                throw explained(CommandFailure.unavailable(late.get()));
            }
            throwIfExplainedDenial(failure);
            throw failure;
        }
    }

    @Override
    public synchronized void close() {
        if (encrypted != null) {
            encrypted.close();
        }
        channels.close();
    }

    /** Sends a call to the supernode's leader. */
    public <R> R supernode(RemoteCall<R> call) {
        return timely(
                () -> "the supernode leader did not respond",
                () -> groups.supernode().call(call));
    }
}
