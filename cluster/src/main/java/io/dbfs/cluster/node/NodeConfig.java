package io.dbfs.cluster.node;

import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.raft.jraft.ReadMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Configuration of a storage node.
 *
 * @param leading settings for when it leads the cluster; the numbers of replicas count only when the cluster is formed
 * @param reserveBytes free disk space that chunks never use, raised to the minimum of a replica; negative: 2 % of the disk, at most 1 GiB
 *
 */
public record NodeConfig(
        NodeDescription self,
        Path dataDirectory,
        LeaderSettings leading,
        BackgroundSettings background,
        long reserveBytes,
        Duration electionTimeout,
        ReadMode reads,
        DiskSettings disk) {
    /** This tolerates delays on a loaded host and still allows an election within two seconds. */
    public static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofMillis(800);

    private static final int CHUNK_SIZE_BYTES_MIN = 64 << 10;

    public NodeConfig {
        int chunkSizeBytes = leading.chunkSizeBytes();
        if (chunkSizeBytes < CHUNK_SIZE_BYTES_MIN || chunkSizeBytes % CHUNK_SIZE_BYTES_MIN != 0) {
            throw new IllegalArgumentException(
                    "chunkSizeBytes: " + chunkSizeBytes + " (expected: a multiple of 64 KiB)");
        }
    }

    /** A node with the default settings: two replicas, chunks of 8 MiB. It listens on the address that others use. */
    public static NodeConfig of(
            String cluster,
            String name,
            ServerAddress address,
            List<String> supernodes,
            List<ServerAddress> founders,
            Path dataDirectory) {
        return new NodeConfig(
                new NodeDescription(
                        cluster, name, FailureDomain.ofHost(""), address.api(), address, supernodes, founders),
                dataDirectory,
                LeaderSettings.DEFAULTS,
                BackgroundSettings.DEFAULTS,
                -1,
                DEFAULT_ELECTION_TIMEOUT,
                ReadMode.LEASE,
                DiskSettings.DEFAULTS);
    }

    /** The same with other numbers of replicas. */
    NodeConfig withReplicas(int wanted, int least) {
        return with(self, leading.withReplicas(wanted, least));
    }

    /** The same with another failure domain than the host of its address. */
    NodeConfig withDomain(FailureDomain other) {
        return with(self.withDomain(other), leading);
    }

    /** The same with other failure detection timeouts. */
    public NodeConfig withFailureTimeouts(Duration suspect, Duration dead) {
        return with(self, leading.withFailureTimeouts(suspect, dead));
    }

    /** The same with another data directory. */
    public NodeConfig withDataDirectory(Path directory) {
        return new NodeConfig(self, directory, leading, background, reserveBytes, electionTimeout, reads, disk);
    }

    /** The same with another use of the data directory. */
    NodeConfig withDisk(DiskSettings other) {
        return new NodeConfig(self, dataDirectory, leading, background, reserveBytes, electionTimeout, reads, other);
    }

    private NodeConfig with(NodeDescription newSelf, LeaderSettings newLeading) {
        return new NodeConfig(
                newSelf, dataDirectory, newLeading, background, reserveBytes, electionTimeout, reads, disk);
    }
}
