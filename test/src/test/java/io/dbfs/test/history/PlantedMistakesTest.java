package io.dbfs.test.history;

import io.dbfs.test.disk.DiskState;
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

    /** The supernode's disks ignore syncs, so its replies leave before its log is durable. */
    @Test
    @Tag("long")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aReplyBeforeTheLogIsSyncedIsFound(@TempDir Path scratch) throws Exception {
        requireFound("UNSYNCED_LOG", seed -> {
            try (FaultySystem system = start(scratch, seed, "")) {
                FaultyRun run = new FaultyRun(system, seed, 1);
                for (FaultyHost host : system.hosts()) {
                    host.servers().stream()
                            .filter(server -> server.name().startsWith("supernode"))
                            .forEach(server -> host.impair(server, DiskState.IGNORING_SYNCS));
                }
                return recordUntil(Fault.POWER_LOSS_OF_ALL, system, run);
            }
        });
    }

    @Test
    @Tag("long")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aChunkAcknowledgedByOneNodeIsFound(@TempDir Path scratch) throws Exception {
        requireFound("ONE_REPLICA", seed -> {
            try (FaultySystem system = start(scratch, seed, "replicas: 1\nmin_replicas: 1\n")) {
                return recordUntil(Fault.FLIPPED_BITS, system, new FaultyRun(system, seed, PROGRAMS));
            }
        });
    }

    private static FaultySystem start(Path scratch, long seed, String nodeSettings) throws IOException {
        return new FaultySystem(Files.createDirectory(scratch.resolve("run" + seed)), seed, NODES, nodeSettings);
    }

    private static List<RecordedCall> recordUntil(Fault fault, FaultySystem system, FaultyRun run) throws IOException {
        long enough = run.calls() + CALLS_BEFORE_FAULT;
        system.await("the programs make calls", () -> run.calls() >= enough);
        run.inject(fault);
        return run.finish();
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
