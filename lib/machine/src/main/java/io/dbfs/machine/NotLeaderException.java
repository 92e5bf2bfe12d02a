package io.dbfs.machine;

/** This replica is not the leader: the request was not executed, and will not be. Has no stack trace. */
public final class NotLeaderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String leaderRaftAddress;

    /** Takes "host:port" of the leader's Raft endpoint, or an empty string if it is unknown. */
    public NotLeaderException(String leaderRaftAddress) {
        super(
                "not the leader; leader: " + (leaderRaftAddress.isEmpty() ? "unknown" : leaderRaftAddress),
                null,
                false,
                false);
        this.leaderRaftAddress = leaderRaftAddress;
    }

    /** "host:port" of the leader's Raft endpoint, empty if unknown. */
    public String leaderRaftAddress() {
        return leaderRaftAddress;
    }
}
