package io.dbfs.raft.jraft;

/** The disk space that a replica needs to start and to apply deletions. */
public final class ReplicaSpace {
    /** Covers new log segments and the flushed memtables of the state. */
    static final long WORKING_BYTES = 32L << 20;

    /** Also covers the log between two Raft snapshots, which become more frequent as the disk fills. */
    public static final long RESERVE_BYTES_MIN = 2 * WORKING_BYTES;

    private ReplicaSpace() {}

    /** Returns the reserve that a server keeps if this one is configured. */
    public static long reserveBytes(long configuredBytes) {
        return Math.max(RESERVE_BYTES_MIN, configuredBytes);
    }

    /** Whether a group would lose its quorum if the voters that have only their reserve left ran out of space. */
    public static boolean isQuorumAtRisk(long fullVoters, long voters) {
        return fullVoters > 0 && 2 * fullVoters >= voters;
    }
}
