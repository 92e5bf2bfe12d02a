package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class IndexPaceTest {
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private long nanos = 7;
    private long activity;
    private final IndexPace pace = new IndexPace(() -> nanos);

    /** Returns the time until the next step, while the logs grow for the given time. */
    private long nanosUntilStep(long busyNanos) {
        pace.stepping();
        long start = nanos;
        do {
            nanos += TICK_NANOS;
            activity += nanos - start <= busyNanos ? 1 : 0;
        } while (!pace.isDue(activity));
        return nanos - start;
    }

    @Test
    void aSingleChangeIsIndexedWithTheNextStep() {
        assertEquals(IndexPace.STEP_NANOS, nanosUntilStep(TICK_NANOS));
    }

    @Test
    void aBurstIsIndexedWhenItIsOver() {
        long burst = 3 * IndexPace.STEP_NANOS;
        assertEquals(burst + IndexPace.QUIET_NANOS, nanosUntilStep(burst));
    }

    @Test
    void constantLoadDelaysTheIndexByABoundedTime() {
        assertEquals(IndexPace.LAG_NANOS, nanosUntilStep(Long.MAX_VALUE));
    }
}
