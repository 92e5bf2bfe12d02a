package io.dbfs.client.contents;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.TimeSource;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The clusters in which this mount has opened files. Thread-safe. The first use of a cluster waits for its invalidation stream, for a
 * second at most. */
public final class HomeClusters {
    private final Clusters clusters;
    private final Function<ClusterId, ChunkTransport> transports;
    private final BooleanSupplier releasing;
    private final Executor later;
    private final Duration timeout;
    private final Duration minUploadTimeout;
    private final TimeSource time;
    private final ConcurrentMap<ClusterId, HomeCluster> connected = new ConcurrentHashMap<>();
    private final ConcurrentMap<Classified, HomeCluster> classified = new ConcurrentHashMap<>();

    private record Classified(ClusterId cluster, StoragePolicy policy) {}

    /**
     * Creates clients on demand.
     *
     * @param releasing returns whether contents of deleted files are still being released
     * @param later runs a task, which may block, after a short delay
     * @param timeout the operation timeout
     */
    public HomeClusters(
            Clusters clusters,
            Function<ClusterId, ChunkTransport> transports,
            BooleanSupplier releasing,
            Executor later,
            Duration timeout,
            Duration minUploadTimeout,
            TimeSource time) {
        this.clusters = clusters;
        this.transports = transports;
        this.releasing = releasing;
        this.later = later;
        this.timeout = timeout;
        this.minUploadTimeout = minUploadTimeout;
        this.time = time;
    }

    public HomeCluster of(ClusterId id) {
        return connected.computeIfAbsent(id, this::connect);
    }

    /** Returns the cluster for files of a storage policy, which has placements of its own. */
    public HomeCluster of(ClusterId id, StoragePolicy policy) {
        HomeCluster usual = of(id);
        return policy.isDefault()
                ? usual
                : classified.computeIfAbsent(new Classified(id, policy), key -> classify(usual, policy));
    }

    private HomeCluster classify(HomeCluster usual, StoragePolicy policy) {
        ContentsClient contents = usual.contents().withPolicy(policy);
        return new HomeCluster(
                usual.id(),
                contents,
                usual.transport(),
                placements(contents, usual.abandoned()),
                usual.stalls(),
                usual.abandoned(),
                timeout,
                time.monotonic());
    }

    private PlacementPool placements(ContentsClient contents, AbandonedChunks abandoned) {
        return new PlacementPool(
                contents, () -> abandoned.flush() || releasing.getAsBoolean(), timeout, time.monotonic());
    }

    private HomeCluster connect(ClusterId id) {
        ContentsClient contents = clusters.of(id);
        AbandonedChunks abandoned = new AbandonedChunks(contents, later);

        return new HomeCluster(
                id,
                contents,
                transports.apply(id),
                placements(contents, abandoned),
                new StallPolicy(() -> ThreadLocalRandom.current().nextLong(), minUploadTimeout),
                abandoned,
                timeout,
                time.monotonic());
    }

    /** Reports the abandoned chunks to their clusters for deletion. Called when the mount closes. */
    public void releaseAbandoned() {
        connected.values().forEach(home -> home.abandoned().flush());
    }
}
