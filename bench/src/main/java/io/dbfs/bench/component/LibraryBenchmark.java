package io.dbfs.bench.component;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Measures our replacements of libraries beside these. Both do the same work in turn for several rounds, and medians are printed.
 * Arguments: a directory for data, rounds, seconds for each figure, whether connections use TLS, names of {@link Subject}s. Run by {@code
 * scripts/benchmarks/libraries}.
 */
final class LibraryBenchmark {
    private static final double NANOS_PER_SECOND = 1e9;

    private final int rounds;
    private final Sampler sampler;

    /** What can be measured. */
    enum Subject {
        LOG,
        CALLS,
        CHUNKS;

        Part open(Path directory, Ends ends) throws IOException {
            return switch (this) {
                case LOG -> new LogTasks(directory);
                case CALLS -> new CallTasks(ends);
                case CHUNKS -> new ChunkTasks(ends);
            };
        }
    }

    private LibraryBenchmark(int rounds, Sampler sampler) {
        this.rounds = rounds;
        this.sampler = sampler;
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        int rounds = Integer.parseInt(arguments[1]);
        long nanos = (long) (Double.parseDouble(arguments[2]) * NANOS_PER_SECOND);
        boolean tls = Boolean.parseBoolean(arguments[3]);
        Ends ends = tls ? Ends.withTls(directory.resolve("security")) : Ends.plain();
        try (Sampler sampler = new Sampler(nanos)) {
            LibraryBenchmark benchmark = new LibraryBenchmark(rounds, sampler);
            System.out.printf(
                    Locale.ROOT,
                    "medians of %d rounds, for each operation; connections %s TLS%n",
                    rounds,
                    tls ? "with" : "without");
            System.out.printf(
                    "%-30s %-8s %10s %10s %10s %10s %10s%n",
                    "", "", "median us", "p99 us", "CPU us", "written B", "heap B");
            for (String name : List.of(arguments).subList(4, arguments.length)) {
                Subject subject = Subject.valueOf(name.toUpperCase(Locale.ROOT));
                try (Part part = subject.open(directory.resolve(name), ends)) {
                    for (PairedTask task : part.tasks()) {
                        benchmark.measure(task);
                    }
                }
            }
        }
    }

    private void measure(PairedTask task) throws Exception {
        List<Sample> ours = new ArrayList<>();
        List<Sample> library = new ArrayList<>();
        // The first round warms up, and is not counted.
        for (int round = 0; round <= rounds; round++) {
            boolean oursFirst = round % 2 == 0;
            for (boolean isOurs : new boolean[] {oursFirst, !oursFirst}) {
                Sample sample = sampler.sample(isOurs ? task.ours() : task.library(), task.callers());
                if (round > 0) {
                    (isOurs ? ours : library).add(sample);
                }
            }
        }
        print(task.title(), "DBFS", Sample.medianOf(ours));
        print("", "library", Sample.medianOf(library));
        printRatios(ours, library);
    }

    /** Compares the two turns of each round, which ran under a similar load of the host. */
    private static void printRatios(List<Sample> ours, List<Sample> library) {
        double[] ratios = IntStream.range(0, ours.size())
                .mapToDouble(round ->
                        library.get(round).cpuMicros() / ours.get(round).cpuMicros())
                .sorted()
                .toArray();
        int last = ratios.length - 1;
        System.out.printf(
                Locale.ROOT,
                "%-30s CPU time of the library / DBFS: %.2f (rounds: %.2f to %.2f)%n",
                "",
                (ratios[last / 2] + ratios[(last + 1) / 2]) / 2,
                ratios[0],
                ratios[last]);
    }

    private static void print(String title, String side, Sample sample) {
        System.out.printf(
                Locale.ROOT,
                "%-30s %-8s %10.1f %10.1f %10.1f %10.0f %10.0f%n",
                title,
                side,
                sample.medianMicros(),
                sample.p99Micros(),
                sample.cpuMicros(),
                sample.writtenBytes(),
                sample.allocatedBytes());
    }
}
