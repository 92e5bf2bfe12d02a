package io.dbfs.test.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The method bites: systems with a mistake leave wrong histories, and faults alone do not. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
final class PlantedMistakesTest {
    private static final int PROGRAMS = 3;
    private static final int STEPS = 60;
    private static final int RUNS_MAX = 10;
    private static final int NODES = 3;
    private static final int CALLS_BEFORE_FAULT = 600;

    private static MemorySystem memory;

    @BeforeAll
    static void start() throws IOException {
        memory = new MemorySystem();
    }

    @AfterAll
    static void stop() {
        memory.close();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void isFoundWithinTenRuns(PlantedMistake mistake) throws Exception {
        requireFound(mistake.name(), seed -> recorder(seed, mistake::layers).record(2 * STEPS));
    }

    /** Needs real disks, whose bits can flip. */
    @Test
    @Tag("long")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aChunkAcknowledgedByOneNodeIsFound(@TempDir Path scratch) throws Exception {
        requireFound("ONE_REPLICA", seed -> {
            Path directory = Files.createDirectory(scratch.resolve("run" + seed));
            try (FaultySystem system = new FaultySystem(directory, seed, NODES, "replicas: 1\nmin_replicas: 1\n")) {
                FaultyRun run = new FaultyRun(system, seed, PROGRAMS);
                system.await("the programs make calls", () -> run.calls() >= CALLS_BEFORE_FAULT);
                run.inject(Fault.FLIPPED_BITS);
                return run.finish();
            }
        });
    }

    private interface Recording {
        List<RecordedCall> record(long seed) throws Exception;
    }

    private static void requireFound(String mistake, Recording recording) throws Exception {
        for (int seed = 1; seed <= RUNS_MAX; seed++) {
            Optional<HistoryViolation> violation = HistoryChecker.check(recording.record(seed));
            if (violation.isPresent()) {
                System.out.println(mistake + " is found in run " + seed + ": " + violation.get());
                return;
            }
        }
        throw new AssertionError(mistake + " is not found within " + RUNS_MAX + " runs");
    }

    @Test
    void lostRepliesDoNoHarm() throws Exception {
        HistoryRecorder recorder = recorder(1, () -> MountLayers.network(new LostReplies()));
        recorder.requireRight(recorder.record(STEPS));
    }

    /** The fault that shows {@link PlantedMistake#LOST_FENCE}, without the mistake. */
    @Test
    void lateCommitsDoNoHarm() throws Exception {
        HistoryRecorder recorder = recorder(1, () -> MountLayers.network(new LateCommits(Duration.ofSeconds(5), true)));
        recorder.requireRight(recorder.record(STEPS));
    }

    private static HistoryRecorder recorder(long seed, Supplier<MountLayers> layers) {
        RecordedSystem system = memory.next();
        return new HistoryRecorder(PROGRAMS, seed, process -> system.mount(process, layers.get()));
    }
}
