package io.dbfs.supernode;

import io.dbfs.common.Caller;
import io.dbfs.raft.jraft.ReplicaSpace;
import io.dbfs.supernode.backup.BackupPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Configuration of one supernode process.
 *
 * @param apiBind "host:port" its API listens on
 * @param self this process, one of {@code members}
 * @param members the 1, 3 or 5 initial processes; the same list on each of them. Others are added later
 * @param joins whether this process is one of those that are added later; {@code members} is itself alone then
 * @param dataDir directory for the state and the Raft log only
 * @param electionTimeout time without a message from the leader after which a follower starts an election
 * @param sessionLease session timeout of mounts
 * @param clusterDeadAfter how long a cluster is unreachable before its mirror replaces it; empty: only by hand
 * @param reserveBytes free disk space below which operations that grow the namespace are refused
 * @param leaseReads whether reads rely on the leader's lease, which assumes that clocks run at the same rate; otherwise each read
 *     contacts a majority
 * @param rootOwner uid and gid of the root directory, if this process creates the namespace
 * @param backups empty if this process creates no scheduled backups
 */
public record SupernodeConfig(
        String apiBind,
        SupernodeMember self,
        List<SupernodeMember> members,
        boolean joins,
        Path dataDir,
        Duration electionTimeout,
        Duration sessionLease,
        Optional<Duration> clusterDeadAfter,
        long reserveBytes,
        boolean leaseReads,
        Caller rootOwner,
        Optional<BackupPolicy> backups) {
    /** Tolerates delays on a loaded host, and still allows a failover within two seconds. */
    public static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofMillis(800);

    /** Longer than an election or a restart of the supernode. */
    public static final Duration DEFAULT_SESSION_LEASE = Duration.ofSeconds(30);

    /** Space for the log and the state, whose databases need it for compactions. */
    public static final long DEFAULT_RESERVE_BYTES = 128L << 20;

    private static final Set<Integer> GROUP_SIZES = Set.of(1, 3, 5);

    public SupernodeConfig {
        members = List.copyOf(members);
        if (!GROUP_SIZES.contains(members.size())) {
            throw new IllegalArgumentException("supernode members: " + members.size() + " (expected: 1, 3 or 5)");
        }
        if (!members.contains(self)) {
            throw new IllegalArgumentException(
                    "supernode members: " + members + " (expected: " + self + " among them)");
        }
        if (joins && members.size() > 1) {
            throw new IllegalArgumentException("supernode members: " + members + " (expected: one that joins)");
        }
        requireDistinct(members.stream().map(SupernodeMember::apiAddress).toList());
        requireDistinct(members.stream().map(SupernodeMember::raftAddress).toList());
        requirePositive("election timeout", electionTimeout);
        requirePositive("session lease", sessionLease);
        if (reserveBytes < 0) {
            throw new IllegalArgumentException("reserve: " + reserveBytes + " (expected: >= 0)");
        }
        reserveBytes = ReplicaSpace.reserveBytes(reserveBytes);
    }

    /** The defaults for one process of a group, without scheduled backups. The API listens on the address that others use. */
    public static SupernodeConfig of(SupernodeMember self, List<SupernodeMember> members, Path dataDir) {
        return new SupernodeConfig(
                self.apiAddress(),
                self,
                members,
                false,
                dataDir,
                DEFAULT_ELECTION_TIMEOUT,
                DEFAULT_SESSION_LEASE,
                Optional.empty(),
                DEFAULT_RESERVE_BYTES,
                true,
                Caller.ROOT,
                Optional.empty());
    }

    /** The same with another owner of the root directory of a new namespace. */
    public SupernodeConfig withRootOwner(Caller owner) {
        return with(dataDir, owner);
    }

    /** The same with another directory for the state and the Raft log. */
    public SupernodeConfig withDataDir(Path directory) {
        return with(directory, rootOwner);
    }

    private SupernodeConfig with(Path directory, Caller owner) {
        return new SupernodeConfig(
                apiBind,
                self,
                members,
                joins,
                directory,
                electionTimeout,
                sessionLease,
                clusterDeadAfter,
                reserveBytes,
                leaseReads,
                owner,
                backups);
    }

    private static void requireDistinct(List<String> addresses) {
        if (new HashSet<>(addresses).size() != addresses.size()) {
            throw new IllegalArgumentException("supernode addresses: " + addresses + " (expected: distinct)");
        }
    }

    private static void requirePositive(String name, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: > 0)");
        }
    }
}
