package io.dbfs.test.thrasher;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.opentest4j.MultipleFailuresError;

/** Runs consecutive seeds. A failure of any kind is reported at the end, and does not stop the other seeds. */
final class SeedSeries {
    /** On a broken host, such as one with a full disk, every seed fails at once. */
    static final int FAILURES_MAX = 100;

    private SeedSeries() {}

    interface Trial {
        void run(long seed) throws IOException;
    }

    static void run(long first, BooleanSupplier hasTime, Trial trial) {
        Map<Long, Throwable> failures = new TreeMap<>();
        for (long seed = first; hasTime.getAsBoolean() && failures.size() < FAILURES_MAX; seed++) {
            try {
                trial.run(seed);
            } catch (AssertionError | IOException | RuntimeException failure) {
                failures.put(seed, failure);
            }
        }
        if (!failures.isEmpty()) {
            throw new MultipleFailuresError(
                    "findings with the seeds " + failures.keySet(), List.copyOf(failures.values()));
        }
    }
}
