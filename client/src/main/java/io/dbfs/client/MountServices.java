package io.dbfs.client;

import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.connection.Clusters;
import io.dbfs.client.connection.Connection;
import io.dbfs.client.connection.NamesClient;
import io.dbfs.common.ClusterId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.kept.KeptStore;
import java.util.function.Function;

/**
 * What a mount's filesystem depends on.
 *
 * @param names those of {@code connection}, or the same under directory leases
 * @param clusters as {@code names}
 * @param transports creates the transport to a cluster's nodes; called once per cluster
 * @param store keeps what the next daemon needs
 */
// Not grouped: each is a service of the mount that its parts share.
record MountServices(
        Connection connection,
        NamesClient names,
        Clusters clusters,
        Function<ClusterId, ChunkTransport> transports,
        TimeSource time,
        MountThreads threads,
        HeapBudget budget,
        KeptStore store) {}
