package io.dbfs.bench.component;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Figures of a task, for each operation: of one round or several. */
record Sample(double medianMicros, double p99Micros, double cpuMicros, double writtenBytes, double allocatedBytes) {
    private static final double NANOS_PER_MICRO = 1000;
    private static final double HIGH = 0.99;

    /** @param latencies in nanoseconds; sorted by this call */
    static Sample of(long[] latencies, ProcessUsage usage) {
        Arrays.sort(latencies);
        double count = latencies.length;
        return new Sample(
                latencies[latencies.length / 2] / NANOS_PER_MICRO,
                latencies[(int) (count * HIGH)] / NANOS_PER_MICRO,
                usage.cpuNanos() / NANOS_PER_MICRO / count,
                usage.writtenBytes() / count,
                usage.allocatedBytes() / count);
    }

    /** Medians, but for what is written to disks: a database rewrites its data now and then. */
    static Sample medianOf(List<Sample> rounds) {
        return new Sample(
                median(rounds, Sample::medianMicros),
                median(rounds, Sample::p99Micros),
                median(rounds, Sample::cpuMicros),
                rounds.stream().mapToDouble(Sample::writtenBytes).average().orElseThrow(),
                median(rounds, Sample::allocatedBytes));
    }

    private static double median(List<Sample> rounds, ToDoubleFunction<Sample> figure) {
        double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
