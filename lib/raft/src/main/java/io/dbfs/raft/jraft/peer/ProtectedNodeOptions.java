package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.option.NodeOptions;
import io.dbfs.common.security.TransportSecurity;

/** A replica's options, which JRaft passes on to {@link PeerRpcFactory} when it creates the replica's client. */
public final class ProtectedNodeOptions extends NodeOptions {
    private final TransportSecurity security;
    private final ReplicationPace pace;
    private final Replicators replicators = new Replicators();
    private volatile long leaderCommit;

    /** @param security protects the connections to other replicas */
    public ProtectedNodeOptions(TransportSecurity security, ReplicationPace pace) {
        this.pace = pace;
        this.security = security;
    }

    TransportSecurity security() {
        return security;
    }

    /** Returns the pacer, which must be notified of the group's members and proposals. */
    public ReplicationPace pace() {
        return pace;
    }

    public Replicators replicators() {
        return replicators;
    }

    /** The commit index in the last request of a leader. JRaft itself keeps it only up to the end of the local log. */
    public long leaderCommit() {
        return leaderCommit;
    }

    void setLeaderCommit(long index) {
        leaderCommit = index;
    }
}
