package io.dbfs.support.host;

/**
 * Samples the load of this host. Shares cover the time since the previous sample, so the first sample may return 0 for them.
 * Implementations are thread-safe, never throw for an unavailable figure, and access no filesystem but that of the data
 * directory: a mount served by this process could deadlock.
 */
@FunctionalInterface
public interface HostStatistics {
    /** The load now; may take some milliseconds. */
    HostLoad sample();
}
