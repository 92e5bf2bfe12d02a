package io.dbfs.bench;

import io.dbfs.common.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs each piece of work on all sides in turn, and adds one sample for each side to the report. */
final class Comparison {
    private final String suite;
    private final List<Side> sides;
    private final Report report;
    private int round;

    /** Work in a directory that returns its own rate. */
    interface Work {
        double rate(Path directory) throws IOException;
    }

    interface SideAction {
        void run(Side side) throws IOException;
    }

    /** The first side is the subject, and the last one is the reference. */
    Comparison(String suite, List<Side> sides, Report report) {
        this.suite = suite;
        this.sides = List.copyOf(sides);
        this.report = report;
    }

    /**
     * A side's position affects its result. Every second round therefore swaps the first two sides, whose ratio is
     * reported, and reverses the others.
     */
    static <T> List<T> order(List<T> sides, int round) {
        List<T> ordered = new ArrayList<>(sides);
        if (round % 2 == 1 && ordered.size() > 1) {
            Collections.swap(ordered, 0, 1);
            Collections.reverse(ordered.subList(2, ordered.size()));
        }
        return ordered;
    }

    /** Runs several rounds, and empties the directories after each. */
    void repeat(int rounds, BenchSteps.Action action) throws IOException {
        for (round = 0; round < rounds; round++) {
            action.run();
            onEach("removing files", side -> {
                try (Stream<Path> entries = Files.list(side.directory())) {
                    for (Path entry : entries.toList()) {
                        FileTrees.delete(entry);
                    }
                }
            });
        }
    }

    void onEach(String label, SideAction action) throws IOException {
        for (Side side : order(sides, round)) {
            BenchSteps.run("round " + (round + 1) + ", " + side.name() + ": " + label, () -> action.run(side));
        }
    }

    void emptyCaches() throws IOException {
        onEach("emptying caches", Side::evict);
        BenchSteps.run("dropping the page cache", BenchHost::dropCaches);
    }

    Report.Rate row(String id, String label, String unit) {
        return report.rate(
                suite, id, label, unit, sides.stream().map(Side::name).toList());
    }

    void measure(String id, String label, String unit, Work work) throws IOException {
        Report.Rate row = row(id, label, unit);
        onEach(label, side -> row.of(side.name()).add(work.rate(side.directory())));
    }

    /** Also reports how much of the amount the processes of each side handle in one second of CPU time. */
    void measureWithCpu(String id, String label, String unit, double amount, Work work) throws IOException {
        Report.Rate rates = row(id, label, unit + "/s");
        Report.Rate efficiency = row(id + "-cpu", "  per second of CPU time", unit);
        onEach(label, side -> {
            double before = BenchHost.cpuSeconds(side);
            rates.of(side.name()).add(work.rate(side.directory()));
            efficiency.of(side.name()).add(amount / (BenchHost.cpuSeconds(side) - before));
        });
    }

    /** Also reports the CPU time of the subject's processes, if the transfer is long enough for ticks of 10 ms. */
    void measureTransfer(String id, String label, long bytes, Work work) throws IOException {
        Report.Rate row = row(id, label, "MB/s");
        double gibibytes = (double) bytes / DataSize.GIBIBYTE.bytes();
        onEach(label, side -> {
            // The data can be in the page cache three times: for the mount and for two replicas.
            BenchHost.touchMemory(3 * bytes);
            Map<String, Long> processes = new LinkedHashMap<>(side.processes());
            processes.put("client", ProcessHandle.current().pid());
            Map<String, Double> before = new HashMap<>();
            processes.forEach((name, pid) -> before.put(name, BenchHost.cpuSeconds(pid)));
            row.of(side.name()).add(work.rate(side.directory()));
            if (gibibytes >= 1 && side.equals(sides.get(0))) {
                processes.forEach((name, pid) ->
                        row.cpuOf(name).add((BenchHost.cpuSeconds(pid) - before.getOrDefault(name, 0.0)) / gibibytes));
            }
        });
    }
}
