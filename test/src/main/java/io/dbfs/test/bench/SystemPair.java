package io.dbfs.test.bench;

import io.dbfs.test.bench.report.BenchProgress;
import io.dbfs.test.bench.report.Report;
import io.dbfs.test.bench.report.Row;
import io.dbfs.test.bench.side.Deployment;
import io.dbfs.test.bench.side.ProcessFigures;
import io.dbfs.test.bench.side.Watched;
import io.dbfs.test.bench.workload.Work;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Does the same work on two systems that differ in one setting, in turn, and reports the medians. */
final class SystemPair {
    private final String suite;
    private final Deployment first;
    private final Deployment second;
    private final int rounds;
    private final Report report;
    private final BenchProgress progress;

    SystemPair(String suite, Deployment first, Deployment second, int rounds, Report report, BenchProgress progress) {
        this.suite = suite;
        this.first = first;
        this.second = second;
        this.rounds = rounds;
        this.report = report;
        this.progress = progress;
    }

    /** Rates, and how much is done with one second of processor time of all of a system's processes. */
    private record Figures(double rate, double perCpuSecond) {}

    /**
     * Does the same work on each.
     *
     * @param amount that the work does in all, in {@code unit}
     * @param cold whether caches are emptied before each round
     */
    void compare(String id, String label, String unit, double amount, boolean cold, Work work) throws IOException {
        List<Figures> there = new ArrayList<>();
        List<Figures> here = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            progress.step(suite + ": " + label);
            if (cold) {
                first.goCold();
                second.goCold();
            }
            // What the first leaves to the disk slows the second: neither is always the second.
            if (round % 2 == 0) {
                there.add(measure(first, amount, work));
                here.add(measure(second, amount, work));
            } else {
                here.add(measure(second, amount, work));
                there.add(measure(first, amount, work));
            }
        }
        report.add(new Row(
                suite,
                id,
                label,
                unit + "/s",
                median(there.stream().map(Figures::rate).toList()),
                median(here.stream().map(Figures::rate).toList())));
        report.add(new Row(
                suite,
                id + "-cpu",
                "  with a second of processor time",
                unit,
                median(there.stream().map(Figures::perCpuSecond).toList()),
                median(here.stream().map(Figures::perCpuSecond).toList())));
    }

    private static Figures measure(Deployment system, double amount, Work work) throws IOException {
        double before = cpuSeconds(system);
        double rate = work.rate(system.directory());
        return new Figures(rate, amount / (cpuSeconds(system) - before));
    }

    private static double cpuSeconds(Deployment system) throws IOException {
        double seconds = 0;
        for (Watched process : system.processes()) {
            seconds += ProcessFigures.cpuSeconds(process.pid());
        }
        return seconds;
    }

    private static double median(List<Double> values) {
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        return sorted.get(sorted.size() / 2);
    }
}
