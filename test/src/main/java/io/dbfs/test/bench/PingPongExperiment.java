package io.dbfs.test.bench;

import io.dbfs.test.bench.report.LatencyRow;
import io.dbfs.test.bench.report.Report;
import io.dbfs.test.bench.workload.Pace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The worst case of directory leases: two mounts change one directory in turn, each just often enough to ask for its lease. */
final class PingPongExperiment {
    private static final String SUITE = "two mounts in one directory: time of a turn";
    private static final int FILES_PER_TURN = 3;
    private static final int ROUNDS = 3;

    private PingPongExperiment() {}

    /** Both pairs of mounts are of one system. A sample is the mean of a round, so that rare recalls count. */
    static void run(List<Path> leasing, List<Path> plain, boolean quick, Report report) throws IOException {
        int turns = quick ? 30 : 300;
        List<Double> with = new ArrayList<>();
        List<Double> without = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            with.add(millisPerTurn(leasing, turns));
            without.add(millisPerTurn(plain, turns));
        }
        report.add(LatencyRow.of(
                SUITE, "leases", "with directory leases", with.stream().sorted().toList()));
        report.add(LatencyRow.of(
                SUITE, "plain", "without", without.stream().sorted().toList()));
    }

    private static double millisPerTurn(List<Path> mounts, int turns) throws IOException {
        Path name = Files.createTempDirectory(mounts.get(0), "ping-pong").getFileName();
        long start = System.nanoTime();
        for (int turn = 0; turn < turns; turn++) {
            Path directory = mounts.get(turn % mounts.size()).resolve(name);
            for (int file = 0; file < FILES_PER_TURN; file++) {
                Files.createFile(directory.resolve(turn + "-" + file));
                Files.deleteIfExists(directory.resolve((turn - 1) + "-" + file));
            }
        }
        return Pace.seconds(start) * 1000 / turns;
    }
}
