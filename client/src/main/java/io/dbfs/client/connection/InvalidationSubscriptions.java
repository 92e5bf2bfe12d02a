package io.dbfs.client.connection;

import io.dbfs.client.coherence.ChangeListener;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.common.ClusterId;
import io.dbfs.rpc.leader.GroupCalls;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A mount's invalidation streams: one from the supernode and one from each cluster in use. Inactive until {@link #start}.
 * Thread-safe.
 */
public final class InvalidationSubscriptions implements AutoCloseable {
    private final GroupCalls supernode;
    private final LongSupplier session;
    private final LongSupplier nanoTime;
    private final InvalidationTable names;
    private final ConcurrentMap<ClusterId, InvalidationTable> clusters = new ConcurrentHashMap<>();
    private final ConcurrentMap<ClusterId, InvalidationSubscription> clusterStreams = new ConcurrentHashMap<>();
    private volatile @Nullable Start start;
    private volatile @Nullable InvalidationSubscription nameStream;

    private record Start(
            Function<ClusterId, ChangeListener> listeners, ScheduledExecutorService timer, Executor connectors) {}

    InvalidationSubscriptions(GroupCalls supernode, LongSupplier session, LongSupplier nanoTime) {
        this.supernode = supernode;
        this.session = session;
        this.nanoTime = nanoTime;
        this.names = new InvalidationTable(nanoTime);
    }

    /** The invalidation table of names and identities. */
    public InvalidationTable names() {
        return names;
    }

    /** The invalidation table of a cluster's files; always the same instance. */
    public InvalidationTable contents(ClusterId cluster) {
        return clusters.computeIfAbsent(cluster, ignored -> new InvalidationTable(nanoTime));
    }

    /**
     * Starts the streams, and waits for the first reply on the supernode's stream.
     *
     * @param nameListener receives invalidations of names and identities
     * @param contentsListeners returns the listener for one cluster's files
     * @param timer runs tasks that do not block
     * @param connectors runs tasks that block for up to a second
     */
    public void start(
            ChangeListener nameListener,
            Function<ClusterId, ChangeListener> contentsListeners,
            ScheduledExecutorService timer,
            Executor connectors) {
        start = new Start(contentsListeners, timer, connectors);
        InvalidationSubscription stream = new InvalidationSubscription(
                        supernode, session, names, nameListener, connectors, nanoTime)
                .start(timer);
        nameStream = stream;
        stream.awaitBegin();
    }

    /** Invalidates everything that is cached from the supernode and the clusters. */
    public void invalidateAll() {
        names.everythingChanged();
        clusters.values().forEach(InvalidationTable::everythingChanged);
    }

    /** Opens the cluster's stream on its first use, and waits until it replies. */
    void using(ClusterId cluster, GroupCalls calls) {
        Start now = start;
        if (now != null) {
            InvalidationSubscription stream = clusterStreams.get(cluster);
            if (stream == null) {
                stream = clusterStreams.computeIfAbsent(cluster, id -> subscribe(id, calls, now));
            }
            stream.awaitBegin();
        }
    }

    private InvalidationSubscription subscribe(ClusterId cluster, GroupCalls calls, Start now) {
        return new InvalidationSubscription(
                        calls, session, contents(cluster), now.listeners().apply(cluster), now.connectors(), nanoTime)
                .start(now.timer());
    }

    @Override
    public void close() {
        start = null;
        InvalidationSubscription stream = nameStream;
        if (stream != null) {
            stream.close();
        }
        clusterStreams.values().forEach(InvalidationSubscription::close);
    }
}
