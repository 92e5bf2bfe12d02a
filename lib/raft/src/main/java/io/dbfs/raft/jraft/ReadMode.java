package io.dbfs.raft.jraft;

/** How a leader confirms its leadership before a read. */
public enum ReadMode {
    /**
     * The leader holds a lease, which the heartbeat replies of a quorum renew. This needs no message, but the hosts'
     * clocks must not drift apart by more than 10 % of the election timeout.
     */
    LEASE,
    /** The leader asks a quorum, with one round trip for each batch of reads. This does not depend on clocks. */
    READ_INDEX
}
