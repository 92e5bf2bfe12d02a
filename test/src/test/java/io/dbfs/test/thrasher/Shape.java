package io.dbfs.test.thrasher;

import io.dbfs.common.config.BackgroundTimer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The settings of a run, which are drawn from its seed.
 *
 * @param chunkKibibytes the size of chunks, which also limits that of packs
 * @param replicasMin the lowest number of replicas that is ever set
 * @param replicasMax the highest such number, and the number of nodes of the mirror and the second cluster
 * @param encrypted whether the system is encrypted from its creation
 * @param waves how often faults are injected and healed in a round
 * @param timers in seconds
 * @param furtherDisks the number of disks of each storage process besides its data directory, alternately hard disks and SSDs
 * @param separatesMetadata whether the data directory of a process with further disks stores no chunks
 */
record Shape(
        int chunkKibibytes,
        int replicasMin,
        int replicasMax,
        boolean encrypted,
        int deadAfterSeconds,
        int lockLeaseSeconds,
        int waves,
        Map<BackgroundTimer, Integer> timers,
        int furtherDisks,
        boolean separatesMetadata) {
    /** No timeout of a client, and no lifetime of an uncommitted chunk, is shorter than this. */
    static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(25);

    static final Duration SESSION_LEASE = Duration.ofSeconds(20);

    static Shape draw(Dice dice) {
        Map<BackgroundTimer, Integer> timers = new EnumMap<>(BackgroundTimer.class);
        for (BackgroundTimer timer : BackgroundTimer.values()) {
            timers.put(
                    timer,
                    switch (timer) {
                        case SETTLE -> dice.between(1, 5);
                        // This outlasts the faults of a round.
                        case REVOKED_JOURNAL -> 120;
                        case PLACEMENT -> dice.between(3, 5);
                        case UNCOMMITTED_CHUNK, UNKNOWN_CHUNK -> dice.between(30, 40);
                        case CHUNK_AUDIT, WORK_RETRY, REBALANCE_PAUSE, TRANSFER_SWEEP, RAFT_SNAPSHOT ->
                            dice.between(5, 15);
                    });
        }
        return new Shape(
                dice.oneOf(List.of(128, 256, 256, 512)),
                dice.oneIn(3) ? 1 : 2,
                dice.between(2, 3),
                dice.oneIn(2),
                dice.between(6, 15),
                dice.between(6, 10),
                dice.between(1, 3),
                timers,
                dice.between(0, 3),
                dice.oneIn(2));
    }

    int disksWithChunks() {
        return Math.max(1, furtherDisks + (separatesMetadata ? 0 : 1));
    }

    /** Returns the shapes that three hosts can place. */
    List<String> erasureShapes() {
        return disksWithChunks() == 1 ? List.of("2+1") : List.of("2+1", "2+2", "4+2");
    }

    Map<String, String> environment() {
        return Map.of(
                "JDK_JAVA_OPTIONS",
                timers.entrySet().stream()
                        .map(timer -> "-D" + timer.getKey().property() + "=" + timer.getValue())
                        .collect(Collectors.joining(" ")));
    }

    String nodeSettings() {
        return """
                chunk_size: %dKiB
                dead_after: %ds
                restart_timeout: 20s
                lock_lease: %ds
                scrub_interval: 1m
                """.formatted(chunkKibibytes, deadAfterSeconds, lockLeaseSeconds);
    }
}
