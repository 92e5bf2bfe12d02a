package io.dbfs.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Measures an operation on one system while a setting is switched on and off in turn. */
record SettingComparison(String suite, BenchSteps.Action enable, BenchSteps.Action disable, int rounds, Report report) {
    private static final double WINDOW_SECONDS = 8;
    private static final int DIRECTORY_FILES = 1_000;

    void measure(String id, String label, BenchSteps.Action operation) throws IOException {
        List<String> sides = List.of("with", "without");
        Report.Rate row = report.rate(suite, id, label, "ops/s", sides);
        BenchSteps.run(label + ": warming up", () -> rate(operation));
        for (int round = 0; round < rounds; round++) {
            for (String side : Comparison.order(sides, round)) {
                (side.equals("with") ? enable : disable).run();
                BenchSteps.run(label + ": " + side, () -> row.of(side).add(rate(operation)));
            }
        }
    }

    void measureCreates(Path parent) throws IOException {
        AtomicLong files = new AtomicLong();
        byte[] contents = new byte[100];
        measure("create", "create small files", () -> {
            long number = files.getAndIncrement();
            Path directory = parent.resolve("d" + number / DIRECTORY_FILES);
            if (number % DIRECTORY_FILES == 0) {
                Files.createDirectory(directory);
            }
            Files.write(directory.resolve("f" + number), contents);
        });
    }

    private static double rate(BenchSteps.Action operation) throws IOException {
        return Pace.atMost(Integer.MAX_VALUE, WINDOW_SECONDS, i -> operation.run());
    }
}
