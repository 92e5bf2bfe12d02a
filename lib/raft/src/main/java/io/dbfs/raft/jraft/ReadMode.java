package io.dbfs.raft.jraft;

/** How a leader confirms its leadership before a read. */
public enum ReadMode {
    /**
     * By a lease, which a majority's heartbeat replies renew. Costs nothing, but requires that the hosts' clocks run at the same
     * rate, within a tenth of the election timeout.
     */
    LEASE,
    /** By a majority, one round trip per batch of reads. Independent of clocks. */
    READ_INDEX
}
