package io.dbfs.test.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs make random calls under every kind of {@link Fault}, and each recorded history must be right. scripts/system-tests/history sets {@code
 * -Ddbfs.history.runs}, {@code -Ddbfs.history.seconds} and {@code -Ddbfs.test.seed}.
 */
@Tag("long")
@Timeout(value = 1, unit = TimeUnit.DAYS)
final class CombinedFaultsHistoryIT {
    private static final int MOUNTS_MAX = 4;
    private static final List<Integer> NODES = List.of(3, 4, 5);
    /** Successive seeds share a system: its start is expensive, and old damage can show later. */
    private static final int SEEDS_PER_SYSTEM = 40;

    @TempDir
    Path scratch;

    private final Duration duration = Duration.ofSeconds(Long.getLong("dbfs.history.seconds", 60));
    private final List<Long> failed = new ArrayList<>();

    @Test
    void historiesUnderAllFaultsAreRight() throws IOException {
        long seed = Seeds.ofRun();
        long end = seed + Integer.getInteger("dbfs.history.runs", 1);
        while (seed < end) {
            int nodes = NODES.get((int) (seed / SEEDS_PER_SYSTEM % NODES.size()));
            Path directory = Files.createDirectory(scratch.resolve(Long.toString(seed)));
            try (FaultySystem system = new FaultySystem(directory, seed, nodes, "")) {
                boolean isUsable;
                do {
                    isUsable = run(system, seed++);
                } while (isUsable && seed < end && seed % SEEDS_PER_SYSTEM != 0);
            }
        }
        assertEquals(List.of(), failed, "seeds that failed; see the output and " + HistoryRecorder.KEPT);
    }

    /** A failure does not end the other runs. Returns whether the system still answers. */
    private boolean run(FaultySystem system, long seed) throws IOException {
        int mounts = 1 + (int) (seed % MOUNTS_MAX);
        System.out.println("seed " + seed + ": " + system.hosts().size() + " nodes, " + mounts + " mounts");
        boolean isRecorded = false;
        try {
            FaultyRun run = new FaultyRun(system, seed, mounts);
            run.injectFaults(duration);
            List<RecordedCall> history = run.finish();
            isRecorded = true;
            HistoryRecorder.requireRight(history, seed);
            System.out.println("seed " + seed + ": right");
        } catch (AssertionError | IllegalStateException failure) {
            System.out.println("seed " + seed + ": FAILED: " + failure.getMessage());
            failed.add(seed);
            system.copyLogs(HistoryRecorder.KEPT.resolve(seed + "-logs"));
        }
        return isRecorded;
    }
}
