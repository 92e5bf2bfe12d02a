package io.dbfs.client.connection;

import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.client.model.MountIdentity;
import io.dbfs.client.takeover.OperationRecords;
import io.dbfs.common.ClusterId;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.dbfs.support.host.ProcessProbe;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;

/** A mount's connections to the supernode and all clusters. Thread-safe. */
public final class Connection implements AutoCloseable {

    private final SystemGroups groups;
    private final Session session;
    private final SupernodeAddresses addresses;
    private final NamesClient names;
    private final InvalidationSubscriptions subscriptions;
    private final String host;
    private final OperationRecords operations;
    private final FileCapabilities capabilities;
    private final ConcurrentMap<ClusterId, Home> clusters = new ConcurrentHashMap<>();

    /** The request channel and the contents client of one cluster. */
    private record Home(GroupCalls calls, ContentsClient contents) {}

    private Connection(
            Channels channels,
            List<String> supernodes,
            MountIdentity identity,
            RetryPolicy policy,
            KeptStore store,
            LongSupplier leaseClock) {
        this.host = identity.host();
        this.addresses = new SupernodeAddresses(supernodes);
        this.groups = new SystemGroups(addresses, channels::calls, policy, ThreadOperation::current);
        GroupCalls supernode = groups.supernode();
        this.capabilities =
                channels.isLimited() ? FileCapabilities.from(supernode, System::nanoTime) : FileCapabilities.unneeded();
        this.session = Session.open(
                supernode,
                identity,
                addresses,
                channels.security().system(),
                new ProcessProbe(channels.security(), InstantSource.system()),
                store);
        this.operations = new OperationRecords(store);
        this.subscriptions = new InvalidationSubscriptions(supernode, session::id, leaseClock);
        this.names = new GrpcNamesClient(
                supernode,
                stamps(OperationRecords.SUPERNODE, subscriptions.names()),
                subscriptions.names()::subscriber,
                capabilities);
    }

    /**
     * Connects and opens a session.
     *
     * @param channels the caller closes them, after this connection
     * @param supernodes host:port of each supernode process
     * @throws io.dbfs.common.FsException ETIMEDOUT when no supernode replies within the operation timeout
     */
    public static Connection open(
            Channels channels, List<String> supernodes, MountIdentity identity, RetryPolicy policy) {
        return open(channels, supernodes, identity, policy, KeptStore.NONE, System::nanoTime);
    }

    /**
     * As above, but continues the session that is in the store, if there is one. After a failure, the store can be used again.
     *
     * @param leaseClock the monotonic clock of the cache leases, in nanoseconds
     */
    public static Connection open(
            Channels channels,
            List<String> supernodes,
            MountIdentity identity,
            RetryPolicy policy,
            KeptStore store,
            LongSupplier leaseClock) {
        return new Connection(channels, supernodes, identity, policy, store, leaseClock);
    }

    /** Registers the metrics of request retries. */
    public void describe(Metrics metrics) {
        metrics.counter(
                "dbfs_retries_total",
                "Requests that were retried after a backoff because no leader responded.",
                groups::retries);
    }

    /** Sends requests to the supernode's leader. */
    public GroupCalls supernode() {
        return groups.supernode();
    }

    /** The namespace. */
    public NamesClient names() {
        return names;
    }

    /** Returns the supernode's addresses, which are kept up to date while the session is open. */
    public SupernodeAddresses addresses() {
        return addresses;
    }

    public Session session() {
        return session;
    }

    /** The name of the mount's host. */
    public String host() {
        return host;
    }

    public InvalidationSubscriptions subscriptions() {
        return subscriptions;
    }

    /**
     * Returns the contents client of a cluster. The first call waits up to a second for the cluster's invalidation
     * stream to open. Call it before taking a version stamp, because opening the stream invalidates earlier stamps.
     */
    public ContentsClient cluster(ClusterId cluster) {
        Home home = clusters.computeIfAbsent(cluster, this::connect);
        subscriptions.using(cluster, home.calls);
        return home.contents;
    }

    /** Returns the requests on snapshots. */
    public SnapshotClient snapshots() {
        return new SnapshotClient(
                groups.supernode(),
                cluster -> clusters.computeIfAbsent(cluster, this::connect).calls(),
                capabilities);
    }

    private Home connect(ClusterId cluster) {
        GroupCalls calls = groups.cluster(cluster);
        LongSupplier subscriber = () -> subscriptions.contents(cluster).subscriber();
        return new Home(
                calls,
                new GrpcContentsClient(
                        calls,
                        stamps(cluster.value(), subscriptions.contents(cluster)),
                        session::id,
                        host,
                        subscriber,
                        capabilities));
    }

    private OpStamps stamps(long group, InvalidationTable cache) {
        return new OpStamps(session::id, groups.supernode()::deadline, operations, group, cache::everythingChanged);
    }

    /** Closes the streams and the session. */
    @Override
    public void close() {
        subscriptions.close();
        session.close();
    }
}
