package io.dbfs.bench;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the worst case for lock delegation: two mounts lock one file in turn, and increment a counter in it. */
final class LockTurnsExperiment {
    private static final int ROUND_SECONDS_MAX = 20;

    private LockTurnsExperiment() {}

    /** Skips the peers, which have only one mount. On the local disk, two descriptors take turns. */
    static void run(List<Side> all, BenchOptions options, Report report) throws IOException {
        List<Side> sides = all.stream().filter(side -> !(side instanceof Peer)).toList();
        Comparison comparison = new Comparison("two mounts", sides, report);
        Map<Path, Path> secondMounts = new HashMap<>();
        int turns = options.operations(500, 2_000);
        Comparison.Work alternate = directory -> {
            Path file = Files.createTempFile(directory, "counter", "");
            Path other = secondMounts.getOrDefault(directory, directory);
            return turnsPerSecond(file, other.resolve(file.getFileName()), turns);
        };
        comparison.onEach("warming up a second mount", side -> {
            if (side instanceof MeasuredSystem system) {
                secondMounts.put(side.directory(), system.mountAgain("second"));
            }
            alternate.rate(side.directory());
        });
        comparison.repeat(
                options.rounds(2, 6),
                () -> comparison.measure("lock-turns", "lock, increment, unlock in turn", "turns/s", alternate));
    }

    /** Both paths name the same file. Fails if a lock holder does not see what the previous one wrote. */
    static double turnsPerSecond(Path here, Path there, int turns) throws IOException {
        try (FileChannel first = FileChannel.open(here, READ, WRITE)) {
            first.write(ByteBuffer.allocate(Long.BYTES), 0);
            first.force(/* metaData= */ true);
            MeasuredSystem.await("the second mount shows the counter", () -> Files.exists(there));
            try (FileChannel second = FileChannel.open(there, READ, WRITE)) {
                return Pace.atMost(turns, ROUND_SECONDS_MAX, turn -> increment(turn % 2 == 0 ? first : second, turn));
            }
        }
    }

    private static void increment(FileChannel file, long expected) throws IOException {
        FileLock lock = file.lock();
        try (lock) {
            ByteBuffer counter = ByteBuffer.allocate(Long.BYTES);
            file.read(counter, 0);
            if (counter.getLong(0) != expected) {
                throw new IOException("the lock holder read " + counter.getLong(0) + " (expected: " + expected + ")");
            }
            file.write(counter.clear().putLong(0, expected + 1), 0);
        }
    }
}
