package io.dbfs.cluster.member;

import io.dbfs.common.config.BackgroundTimer;
import java.time.Duration;

/**
 * Settings of a cluster's leader.
 *
 * @param replicas replicas of each chunk; only the value at the cluster's formation counts
 * @param minReplicas replicas required to acknowledge a write
 * @param chunkSizeBytes largest chunk that clients write
 * @param suspectAfter time without a heartbeat after which a node gets no new chunks
 * @param deadAfter time without a heartbeat after which a node's replicas no longer count
 * @param restartTimeout the same for a node after a planned stop; at least {@code deadAfter}
 * @param placementValid how long a client may use a placement
 * @param voidAfter how long after its allocation a chunk may still be committed; longer than {@code placementValid}
 * @param checkChunksEvery interval of chunk audits, in which a node compares all of its chunks with the records
 * @param lockLease time without a renewal after which a mount's locks are released
 */
public record LeaderSettings(
        int replicas,
        int minReplicas,
        int chunkSizeBytes,
        Duration suspectAfter,
        Duration deadAfter,
        Duration restartTimeout,
        Duration placementValid,
        Duration voidAfter,
        Duration checkChunksEvery,
        Duration lockLease) {
    /** Two copies, chunks of 8 MiB. */
    public static final LeaderSettings DEFAULTS = of(2, 2, 8 << 20);

    public LeaderSettings {
        if (minReplicas < 1 || replicas < minReplicas) {
            throw new IllegalArgumentException("replicas: " + replicas + ", at least " + minReplicas
                    + " (expected: 1 <= min_replicas <= replicas)");
        }
        if (suspectAfter.compareTo(deadAfter) > 0) {
            throw new IllegalArgumentException(
                    "suspectAfter: " + suspectAfter + " (expected: at most deadAfter, " + deadAfter + ")");
        }
        if (placementValid.compareTo(voidAfter) >= 0) {
            throw new IllegalArgumentException(
                    "placementValid: " + placementValid + " (expected: below voidAfter, " + voidAfter + ")");
        }
    }

    /** The defaults with these numbers of replicas. */
    public static LeaderSettings of(int replicas, int minReplicas, int chunkSizeBytes) {
        return new LeaderSettings(
                replicas,
                minReplicas,
                chunkSizeBytes,
                Duration.ofSeconds(3),
                Duration.ofSeconds(30),
                Duration.ofMinutes(10),
                BackgroundTimer.PLACEMENT.duration(),
                BackgroundTimer.UNCOMMITTED_CHUNK.duration(),
                BackgroundTimer.CHUNK_AUDIT.duration(),
                Duration.ofSeconds(30));
    }

    /** These settings with other numbers of replicas. */
    public LeaderSettings withReplicas(int wanted, int least) {
        return new LeaderSettings(
                wanted,
                least,
                chunkSizeBytes,
                suspectAfter,
                deadAfter,
                restartTimeout,
                placementValid,
                voidAfter,
                checkChunksEvery,
                lockLease);
    }

    /** These settings with other failure detection timeouts. */
    public LeaderSettings withFailureTimeouts(Duration suspect, Duration dead) {
        return new LeaderSettings(
                replicas,
                minReplicas,
                chunkSizeBytes,
                suspect,
                dead,
                restartTimeout,
                placementValid,
                voidAfter,
                checkChunksEvery,
                lockLease);
    }

    /** These settings with another timeout for planned stops. */
    public LeaderSettings withRestartTimeout(Duration timeout) {
        return new LeaderSettings(
                replicas,
                minReplicas,
                chunkSizeBytes,
                suspectAfter,
                deadAfter,
                timeout,
                placementValid,
                voidAfter,
                checkChunksEvery,
                lockLease);
    }

    /** These settings with another lock lease. */
    public LeaderSettings withLockLease(Duration lease) {
        return new LeaderSettings(
                replicas,
                minReplicas,
                chunkSizeBytes,
                suspectAfter,
                deadAfter,
                restartTimeout,
                placementValid,
                voidAfter,
                checkChunksEvery,
                lease);
    }
}
