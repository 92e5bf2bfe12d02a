package io.dbfs.test.thrasher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.opentest4j.MultipleFailuresError;

final class SeedSeriesTest {
    private final List<Long> seeds = new ArrayList<>();

    private void failUnlessFourth(long seed) throws IOException {
        seeds.add(seed);
        if (seed == 1) {
            throw new IOException("the logs cannot be saved");
        }
        if (seed == 2) {
            throw new IllegalStateException("a mount is busy");
        }
        assertEquals(4, seed);
    }

    @Test
    void noKindOfFailureStopsTheLaterSeeds() {
        MultipleFailuresError error = assertThrows(
                MultipleFailuresError.class, () -> SeedSeries.run(1, () -> seeds.size() < 4, this::failUnlessFourth));
        assertEquals(List.of(1L, 2L, 3L, 4L), seeds);
        assertTrue(error.toString().contains("seeds [1, 2, 3]"), error::toString);
    }

    @Test
    void theNumberOfFailuresIsBounded() {
        assertThrows(MultipleFailuresError.class, () -> SeedSeries.run(5, () -> true, this::failUnlessFourth));
        assertEquals(SeedSeries.FAILURES_MAX, seeds.size());
    }
}
