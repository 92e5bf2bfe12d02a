package io.dbfs.raft.jraft;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Configuration of one replica of a group.
 *
 * @param groupId the same on every replica; a letter, then letters, digits, '-' and '_'
 * @param raftAddress "host:port" of this replica's Raft endpoint, used by other replicas; its identity
 * @param initialMembers initial members; ignored once the replica has a log. Empty: waits to be added to a group
 * @param directory of this replica's log, vote and snapshots; on the file system of the state, so that snapshots are hard links
 * @param electionTimeout time without a leader's heartbeat after which an election starts, with a random delay of up to as much
 *     again
 * @param snapshots when the log is truncated
 * @param security protects the connections to other replicas; their servers have to match
 */
public record GroupConfig(
        String groupId,
        String raftAddress,
        List<Member> initialMembers,
        Path directory,
        Duration electionTimeout,
        ReadMode reads,
        RaftSnapshotPolicy snapshots,
        TransportSecurity security) {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

    public GroupConfig {
        initialMembers = List.copyOf(initialMembers);
        if (electionTimeout.toMillis() < 100) {
            throw new IllegalArgumentException("electionTimeout: " + electionTimeout + " (expected: >= 100 ms)");
        }
    }

    /** A replica with default timing and lease reads. */
    public static GroupConfig of(String groupId, String raftAddress, List<Member> initialMembers, Path directory) {
        return new GroupConfig(
                groupId,
                raftAddress,
                initialMembers,
                directory,
                ELECTION_TIMEOUT,
                ReadMode.LEASE,
                RaftSnapshotPolicy.DEFAULT,
                TransportSecurity.off());
    }

    /** The same with another read mode. */
    public GroupConfig withReads(ReadMode other) {
        return new GroupConfig(
                groupId, raftAddress, initialMembers, directory, electionTimeout, other, snapshots, security);
    }

    /** The same with another election timeout. */
    public GroupConfig withElectionTimeout(Duration other) {
        return new GroupConfig(groupId, raftAddress, initialMembers, directory, other, reads, snapshots, security);
    }

    /** The same with another snapshot policy. */
    GroupConfig withSnapshots(RaftSnapshotPolicy other) {
        return new GroupConfig(
                groupId, raftAddress, initialMembers, directory, electionTimeout, reads, other, security);
    }

    /** The same with protected connections. */
    public GroupConfig withSecurity(TransportSecurity other) {
        return new GroupConfig(
                groupId, raftAddress, initialMembers, directory, electionTimeout, reads, snapshots, other);
    }
}
