package io.dbfs.names.lease;

import static org.junit.jupiter.api.Assertions.fail;

import io.dbfs.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Directory leases between mounts that crash, are cut off, and have clocks of their own. {@code -Ddbfs.test.seed} repeats a run, and {@code
 * -Ddbfs.lease.schedules} sets the length of the long one.
 */
final class LeaseModelTest {
    private static final int SCHEDULES = 500;
    private static final int MISTAKE_SCHEDULES = 10_000;
    private static final int LONG_SCHEDULES = Integer.getInteger("dbfs.lease.schedules", 100_000);

    @Test
    void allMountsSeeOneNamespace() {
        run(seed(), SCHEDULES);
    }

    @Test
    @Tag("long")
    void allMountsSeeOneNamespaceForLong() {
        run(seed(), LONG_SCHEDULES);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void eachMistakeIsFound(Mistake mistake) {
        for (int seed = 0; seed < MISTAKE_SCHEDULES; seed++) {
            try {
                new Schedule(seed, mistake).run();
            } catch (AssertionError found) {
                System.out.printf("%s: %.120s%n", mistake, found.getMessage());
                // The mistake is the cause.
                new Schedule(seed, Mistake.NONE).run();
                return;
            }
        }
        fail("not found in " + MISTAKE_SCHEDULES + " schedules");
    }

    private static long seed() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        return seed;
    }

    private static void run(long seed, int schedules) {
        long calls = 0;
        for (int i = 0; i < schedules; i++) {
            calls += new Schedule(seed + i, Mistake.NONE).run();
        }
        System.out.printf("%d schedules with %d calls are right%n", schedules, calls);
    }
}
