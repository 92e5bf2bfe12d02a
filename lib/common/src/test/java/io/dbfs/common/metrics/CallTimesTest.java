package io.dbfs.common.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class CallTimesTest {
    private final AtomicLong clock = new AtomicLong();
    private final CallTimes times = new CallTimes(clock::get);

    @Test
    void callsAreMeasuredByNameAndFailuresCountedByReason() {
        long began = times.now();
        clock.addAndGet(5_000);
        times.of("read").ended(began, null);
        times.of("read").ended(began, "EIO");
        times.of("write").ended(began, "EIO");
        Metrics metrics = new Metrics();
        times.describe(metrics, "dbfs_operation", "operations", "operation");

        List<String> found = new ArrayList<>();
        for (Metrics.Family family : metrics.families()) {
            family.values()
                    .all()
                    .forEach(value -> found.add(family.name() + value.labels() + " "
                            + (value.histogram() == null
                                    ? value.number()
                                    : value.histogram().count() + " in "
                                            + value.histogram().totalNanos())));
        }
        found.sort(null);
        assertEquals(
                List.of(
                        "dbfs_operation_errors_total[operation, read, error, EIO] 1.0",
                        "dbfs_operation_errors_total[operation, write, error, EIO] 1.0",
                        "dbfs_operation_seconds[operation, read] 2 in 10000",
                        "dbfs_operation_seconds[operation, write] 1 in 5000"),
                found);
    }
}
