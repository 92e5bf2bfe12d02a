package io.dbfs.rpc.leader;

import io.dbfs.common.ClusterId;
import io.grpc.Channel;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The groups of a system, the supernode and its clusters, with calls to each leader. Thread-safe. */
public final class SystemGroups {
    private final Function<String, Channel> channels;
    private final RetryPolicy policy;
    private final GroupCalls.Waits waits;
    private final GroupCalls supernode;

    /** {@code supernodes}: returns host:port of each known supernode process. {@code channels}: returns the channel to a host:port. */
    public SystemGroups(Supplier<List<String>> supernodes, Function<String, Channel> channels, RetryPolicy policy) {
        this(supernodes, channels, policy, () -> WaitObserver.NONE);
    }

    /** {@code observer}: returns the observer of the calling thread's waits. */
    public SystemGroups(
            Supplier<List<String>> supernodes,
            Function<String, Channel> channels,
            RetryPolicy policy,
            Supplier<WaitObserver> observer) {
        this.channels = channels;
        this.policy = policy;
        this.waits = GroupCalls.Waits.real(observer);
        this.supernode = calls(
                "supernode " + String.join(",", supernodes.get()), new FixedLocator(supernodes, System::nanoTime));
    }

    /** Requests that were sent again after a pause, because no leader had answered. */
    public long retries() {
        return waits.retries().sum();
    }

    /** Calls to the supernode's leader. */
    public GroupCalls supernode() {
        return supernode;
    }

    /** Calls to the leader of the cluster that serves the files of this one; a new instance each time. */
    public GroupCalls cluster(ClusterId cluster) {
        return calls(
                "cluster " + cluster, new RouteLocator(cluster, /* forContents= */ true, supernode, System::nanoTime));
    }

    /** Calls to the leader of this cluster, whether it serves files or not; a new instance each time. */
    public GroupCalls clusterItself(ClusterId cluster) {
        return calls(
                "cluster " + cluster, new RouteLocator(cluster, /* forContents= */ false, supernode, System::nanoTime));
    }

    private GroupCalls calls(String name, LeaderLocator leaders) {
        return new GroupCalls(name, leaders, channels, policy, waits);
    }
}
