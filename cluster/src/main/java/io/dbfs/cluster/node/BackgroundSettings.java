package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.BackgroundBandwidth;
import io.dbfs.raft.StateScrub;
import java.time.Duration;

/**
 * The settings of a node's background work.
 *
 * @param bytesPerSecond the limit for reading and copying on an idle host
 * @param scrubInterval the period in which all chunks and the metadata are verified once
 */
public record BackgroundSettings(long bytesPerSecond, Duration scrubInterval) {
    /** 64 MiB/s, 14 days. */
    public static final BackgroundSettings DEFAULTS =
            new BackgroundSettings(BackgroundBandwidth.DEFAULT, StateScrub.DEFAULT_INTERVAL);
}
