package io.dbfs.common.config;

import java.time.Duration;
import java.util.Locale;

/**
 * Timers of background work that are not configuration keys. Tests of whole systems shorten them with system properties,
 * which must then be equal on all servers.
 */
public enum BackgroundTimer {
    /** How long data must be unchanged before it is packed or compacted. */
    SETTLE(Duration.ofMinutes(5)),
    /** How long a client may use a placement. */
    PLACEMENT(Duration.ofMinutes(5)),
    /** How long after its allocation a chunk may still be committed. */
    UNCOMMITTED_CHUNK(Duration.ofMinutes(10)),
    /** The interval at which a node compares its chunks with the metadata. */
    CHUNK_AUDIT(Duration.ofMinutes(10)),
    /** How long a restored cluster keeps the chunks that it does not know, so that a newer backup can still be restored. */
    UNKNOWN_CHUNK(Duration.ofDays(7)),
    /** The longest delay before failed background work is retried. */
    WORK_RETRY(Duration.ofMinutes(5)),
    /** The pause after a search for chunks to rebalance. */
    REBALANCE_PAUSE(Duration.ofMinutes(10)),
    /** The interval at which a gateway deletes expired transfers. */
    TRANSFER_SWEEP(Duration.ofMinutes(10)),
    /** The interval of Raft snapshots. */
    RAFT_SNAPSHOT(Duration.ofMinutes(1)),
    /** How long a revoked journal waits for its mount. The only cost is that its unnamed contents are not deleted. */
    REVOKED_JOURNAL(Duration.ofDays(1));

    private final Duration standard;

    BackgroundTimer(Duration standard) {
        this.standard = standard;
    }

    /** Returns the name of the system property that overrides this timer. */
    public String property() {
        return "dbfs." + name().toLowerCase(Locale.ROOT) + "_seconds";
    }

    public Duration duration() {
        return Duration.ofSeconds(Long.getLong(property(), standard.toSeconds()));
    }
}
