package io.dbfs.client;

import io.dbfs.client.chunk.BadReplicaListener;
import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.chunk.ChunkTransportOptions;
import io.dbfs.client.chunk.WireChunkTransport;
import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.Connection;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.client.connection.Session.OrphanHolder;
import io.dbfs.client.contents.HomeClusters;
import io.dbfs.client.inflight.OperationsInFlight;
import io.dbfs.client.lease.DirectoryLeases;
import io.dbfs.client.lease.LeaseOptions;
import io.dbfs.client.lease.MountCaches;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.MountIdentity;
import io.dbfs.client.model.MountIdentity.Restarts;
import io.dbfs.client.operations.RemoteInvalidations;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections and threads of a mount. Closed in reverse order of creation. */
final class MountConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MountConnection.class);

    private final Channels channels;
    private final Connection connection;
    private final MountThreads threads = new MountThreads();
    private final ConcurrentLinkedQueue<ChunkTransport> transports = new ConcurrentLinkedQueue<>();

    private final @Nullable DirectoryLeases leases;
    private final KeptStore store;
    private final MountTiming timing;

    private MountConnection(
            MountConfig config, Channels channels, Connection connection, KeptStore store, MountTiming timing) {
        // A mount of an export takes no leases: clusters would require a capability for each new file, which only the
        // supernode can issue.
        this.leases = config.shipDelay().isZero() || channels.isLimited()
                ? null
                : leases(connection, config.shipDelay(), config, store);
        this.store = store;
        this.timing = timing;
        this.channels = channels;
        this.connection = connection;
    }

    private static DirectoryLeases leases(
            Connection connection, Duration shipDelay, MountConfig config, KeptStore store) {
        return new DirectoryLeases(
                connection, new LeaseOptions(shipDelay, config.operationTimeout(), TimeSource.SYSTEM), store);
    }

    /** Opens the session of a mount. On failure, closes the channels. */
    static MountConnection open(
            MountConfig config, Channels channels, KeptStore store, Optional<Restarts> restarts, MountTiming timing) {
        Connection connection;
        try {
            connection = Connection.open(
                    channels,
                    config.supernodes(),
                    new MountIdentity(config.host(), config.mountPoint(), config.version(), restarts),
                    RetryPolicy.of(config.operationTimeout()),
                    store,
                    timing.leaseClock());
        } catch (FsException e) {
            channels.close();
            throw e;
        }
        return new MountConnection(config, channels, connection, store, timing);
    }

    Connection system() {
        return connection;
    }

    MountTiming timing() {
        return timing;
    }

    MountThreads threads() {
        return threads;
    }

    /** Returns the client of the namespace, which uses directory leases if the mount has them. */
    NamesClient names() {
        return leases == null ? connection.names() : leases.names();
    }

    /** Returns the clients of the clusters, which use directory leases if the mount has them. */
    Clusters clusters() {
        return leases == null ? connection::cluster : leases;
    }

    /** Starts to renew the session and the leases, and to receive invalidations. */
    void start(
            MountConfig config,
            OrphanHolder orphans,
            BooleanSupplier inheriting,
            OperationsInFlight operations,
            RemoteInvalidations changes,
            MountCaches caches,
            HomeClusters homes) {
        connection.session().keep(threads.sessionTimer(), orphans, inheriting, operations::report, operations::profile);
        if (!config.attributeValidity().isZero() || !config.entryValidity().isZero()) {
            connection
                    .subscriptions()
                    .start(changes.ofNames(), changes::contentsOf, threads.invalidationTimer(), threads.connectors());
        }
        if (leases != null) {
            leases.start(caches, homes);
        }
    }

    /** Creates a transport to a cluster's nodes, which is closed with this connection. */
    ChunkTransport transport(MountConfig config, ClusterId cluster) {
        BadReplicaListener report = (chunk, node, missing) -> report(cluster, chunk, node, missing);
        ChunkTransport transport = new WireChunkTransport(
                channels,
                report,
                threads.timer(),
                System::nanoTime,
                ChunkTransportOptions.defaults(Set.of(config.host()), config.readsHostFiles()));
        transports.add(transport);
        return transport;
    }

    private void report(ClusterId cluster, ChunkPlacement placement, NodeId node, boolean missing) {
        ChunkId chunk = placement.chunk();
        if (missing) {
            LOG.debug("chunk {} of cluster {} is not on node {}", chunk, cluster, node);
        } else if (placement.layout().isEncoded()) {
            LOG.warn(
                    "chunk {} of cluster {} cannot be read or rebuilt by node {}; asking another node",
                    chunk,
                    cluster,
                    node);
        } else {
            LOG.warn(
                    "chunk {} of cluster {} is damaged on node {}; reading another replica, from which it will be repaired",
                    chunk,
                    cluster,
                    node);
        }
        try {
            threads.workers().execute(() -> {
                try {
                    connection.cluster(cluster).reportBadReplica(placement, node, missing);
                } catch (FsException e) {
                    LOG.warn(
                            "reporting to cluster {} a bad replica of chunk {} on node {} failed: {}",
                            cluster,
                            chunk,
                            node,
                            e.getMessage());
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("mount is closing: bad replica of chunk {} on node {} not reported", chunk, node);
        }
    }

    /**
     * See {@link DirectoryLeases#recover}. That is also needed if the configuration has disabled leases since the previous daemon.
     */
    void recoverJournal(MountConfig config, MountCaches caches, HomeClusters homes) {
        if (leases != null) {
            Takeover.retry(leases::recover);
        } else if (store.newest(RecordKind.JOURNAL).isPresent()) {
            try (DirectoryLeases temporary = leases(connection, MountConfig.SHIP_DELAY, config, store)) {
                temporary.start(caches, homes);
                Takeover.retry(temporary::recover);
            }
        }
    }

    /** See {@link DirectoryLeases#drain}. */
    void drainJournal() {
        if (leases != null) {
            leases.drain();
        }
    }

    @Override
    public void close() {
        if (leases != null) {
            leases.close();
        }
        threads.closeRequests();
        connection.close();
        threads.closeStreams();
        transports.forEach(ChunkTransport::close);
        threads.closeTimer();
        channels.close();
    }
}
