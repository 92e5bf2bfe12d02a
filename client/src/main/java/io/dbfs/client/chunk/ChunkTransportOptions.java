package io.dbfs.client.chunk;

import java.time.Duration;
import java.util.Set;

/**
 * Settings of a {@link WireChunkTransport}.
 *
 * @param readTimeout limit for one read from one replica
 * @param stallTimeout limit for a chain without progress or reply
 * @param syncTimeout limit for a node to make chunks durable
 * @param hedgeAfterMin minimum delay before a hedged request
 * @param localHosts names and addresses of this host; its replicas are read first
 * @param sharesReads whether quicker replicas take over reads that wait for a busy one
 * @param readsHostFiles whether to use short-circuit local reads
 */
public record ChunkTransportOptions(
        Duration readTimeout,
        Duration stallTimeout,
        Duration syncTimeout,
        Duration hedgeAfterMin,
        Set<String> localHosts,
        boolean sharesReads,
        boolean readsHostFiles) {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(6);
    /** Longer than the nodes' own timeout, so that the node next to the fault reports it. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(14);

    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration HEDGE_AFTER_MIN = Duration.ofMillis(50);

    public ChunkTransportOptions {
        localHosts = Set.copyOf(localHosts);
    }

    public static ChunkTransportOptions defaults(Set<String> localHosts, boolean readsHostFiles) {
        return new ChunkTransportOptions(
                READ_TIMEOUT,
                STALL_TIMEOUT,
                SYNC_TIMEOUT,
                HEDGE_AFTER_MIN,
                localHosts,
                /* sharesReads= */ true,
                readsHostFiles);
    }
}
