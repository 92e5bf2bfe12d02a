package io.dbfs.test.thrasher;

import io.dbfs.test.harness.Scratch;
import io.dbfs.test.posix.libc.LibC;
import io.dbfs.testing.Seeds;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs the {@link Thrasher}. {@code scripts/system-tests/thrash} sets the properties of the long run. */
@Isolated("its processes leave no CPU time to another system")
@Timeout(value = 7, unit = TimeUnit.DAYS)
final class ThrasherIT {
    private static final Path EVIDENCE = Path.of("target/thrasher").toAbsolutePath();
    /** A system ages for this long before the next seed gets a new one. */
    private static final Duration TIME_PER_SEED = Duration.ofMinutes(8);

    @BeforeAll
    static void needsRoot() {
        Assumptions.assumeTrue(
                LibC.isRoot() && Files.exists(Path.of("/dev/loop-control")), "needs root and loop devices");
    }

    @Test
    void aMirrorFailsOverAndBackUnderFaults() throws IOException {
        run(15, Stream.of(Action.FAILOVER));
    }

    @Test
    void keysAreRotatedAndABackupIsRestoredUnderFaults() throws IOException {
        run(7, Stream.of(Action.ENCRYPTION, Action.RESTORE));
    }

    @Test
    void contentsAreBackedUpAndRestoredUnderFaults() throws IOException {
        run(5, Stream.of(Action.CONTENT_BACKUP));
    }

    @Test
    @Tag("long")
    @EnabledIfSystemProperty(named = "dbfs.thrasher.minutes", matches = ".+")
    void theSeedsOfTheRunFindNothing() throws IOException {
        String actions = System.getProperty("dbfs.thrasher.actions", "");
        if (!actions.isEmpty()) {
            run(Seeds.ofRun(), Stream.of(actions.split(",")).map(Action::parse).toList().stream());
            return;
        }
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("dbfs.thrasher.minutes"));
        SeedSeries.run(
                Seeds.ofRun(),
                () -> System.nanoTime() < end,
                seed -> run(seed, shuffled(seed, Math.min(end, System.nanoTime() + TIME_PER_SEED.toNanos()))));
    }

    private static Stream<Action> shuffled(long seed, long endNanos) {
        List<Action> actions = new ArrayList<>(List.of(Action.values()));
        Collections.shuffle(actions, new Random(new Dice(seed).seed()));
        return IntStream.iterate(0, index -> index == 0 || System.nanoTime() < endNanos, index -> index + 1)
                .mapToObj(index -> actions.get(index % actions.size()));
    }

    private static void run(long seed, Stream<Action> actions) throws IOException {
        Path directory = Scratch.create("thrasher");
        List<String> performed = new ArrayList<>();
        long start = System.nanoTime();
        Closeable removal = () -> Scratch.remove(directory);
        try (removal;
                Thrasher thrasher = new Thrasher(directory, seed)) {
            try {
                thrasher.run(
                        actions.peek(action -> performed.add(action.label())).iterator());
                System.out.println("seed " + seed + ": no finding in " + secondsSince(start) + " s");
            } catch (AssertionError | IOException | RuntimeException finding) {
                Path evidence = EVIDENCE.resolve(seed + "-" + Instant.now().getEpochSecond());
                String report = "seed " + seed + " after " + secondsSince(start) + " s: " + finding.getMessage()
                        + "\nLogs: " + evidence + "\nTo repeat it: scripts/system-tests/thrash --seed " + seed
                        + " --actions " + (performed.isEmpty() ? Action.WORK.label() : String.join(",", performed));
                Closeable saving = () -> {
                    thrasher.journal().report(report);
                    thrasher.saveEvidence(evidence);
                };
                // A failure to save the logs is attached to the finding, and does not replace it.
                try (saving) {
                    throw new AssertionError(report, finding);
                }
            } finally {
                System.out.println(thrasher.journal().coverage());
            }
        }
    }

    private static long secondsSince(long startNanos) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    }
}
