package io.dbfs.setup.diagnostics;

import io.dbfs.common.FileTrees;
import io.dbfs.common.Progress;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;

/**
 * Measures two directories in turn, and reports the medians of all rounds.
 *
 * @param blocks the size of the large file, in MiB
 * @param files the number of small files
 */
public record DirectoryBenchmark(int blocks, int files, int rounds) {
    /** The JSON format: fields may be added, but not changed or removed. */
    public record Comparison(String figure, double measured, double local) {}

    /** Compares a directory with one on a local disk. */
    public List<Comparison> compare(Path directory, Path local, Progress progress) throws IOException {
        for (Path parent : List.of(directory, local)) {
            if (!Files.readAttributes(parent, BasicFileAttributes.class).isDirectory()) {
                throw new NotDirectoryException(parent.toString());
            }
            if (!Files.isWritable(parent)) {
                throw new AccessDeniedException(parent.toString());
            }
        }
        List<Map<String, Double>> there = new ArrayList<>();
        List<Map<String, Double>> here = new ArrayList<>();
        try (Progress.Step step = progress.start("measurements", 2L * rounds)) {
            for (int round = 0; round < rounds; round++) {
                there.add(measure(directory));
                step.add(1);
                here.add(measure(local));
                step.add(1);
            }
        }
        return there.get(0).keySet().stream()
                .map(figure -> new Comparison(
                        figure,
                        median(there, one -> one.getOrDefault(figure, 0.0)),
                        median(here, one -> one.getOrDefault(figure, 0.0))))
                .toList();
    }

    private Map<String, Double> measure(Path parent) throws IOException {
        Path own = Files.createTempDirectory(parent, ".dbfs-bench");
        try {
            return new BenchWorkloads(own, blocks, files, new SplittableRandom(1), System::nanoTime).measure();
        } finally {
            FileTrees.delete(own);
        }
    }

    private static double median(List<Map<String, Double>> measured, ToDoubleFunction<Map<String, Double>> figure) {
        double[] sorted = measured.stream().mapToDouble(figure).sorted().toArray();
        return sorted[sorted.length / 2];
    }
}
