package io.dbfs.client.contents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ReadPatternTest {
    private static final int PAGE = 4096;
    private static final int REQUEST = 128 << 10;
    private static final int PAGES = 4096;

    private final long seed = Seeds.ofRun();
    private final Random random = new Random(seed);
    private final ReadPattern pattern = new ReadPattern();

    @Test
    void theSecondReadOfAStreamContinuesIt() {
        assertFalse(pattern.continues(0, REQUEST));
        assertTrue(pattern.continues(REQUEST, REQUEST));
        assertEquals(2 * REQUEST, pattern.end());
        assertFalse(pattern.continues(0, REQUEST), "the file is read again");
        assertFalse(pattern.continues(1L << 30, REQUEST));
        assertTrue(pattern.continues((1L << 30) + REQUEST, REQUEST));
    }

    @Test
    void someNeighbouringPagesAreNoStream() {
        for (int page = 0; page < REQUEST / PAGE - 1; page++) {
            assertFalse(pattern.continues((1L << 30) + (long) page * PAGE, PAGE));
        }
        assertTrue(pattern.continues((1L << 30) + REQUEST - PAGE, PAGE));
    }

    @Test
    void aStreamMayComeInAnyOrder() {
        int others = 0;
        for (long batch = 1; batch <= 1000; batch++) {
            List<Long> requests = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                requests.add((batch * 12 + i) * REQUEST);
            }
            Collections.shuffle(requests, random);
            for (long offset : requests) {
                others += pattern.continues(offset, REQUEST) ? 0 : 1;
            }
        }
        // Where the stream begins.
        assertTrue(others <= 12 / 2, others + " of seed " + seed);
    }

    @Test
    void randomReadsOfASmallFileAreNoStream() {
        assertTrue(randomReadsThatContinue(0) < 1000, "seed " + seed);
    }

    @Test
    void randomReadsAfterAStreamAreNoticed() {
        long end = 1L << 30;
        for (long offset = 0; offset < end; offset += REQUEST) {
            pattern.continues(offset, REQUEST);
        }
        assertTrue(randomReadsThatContinue(end) < 1000, "seed " + seed);
    }

    /** Of 100,000 in 16 MiB: by chance, some are next to the one before. */
    private int randomReadsThatContinue(long from) {
        int continued = 0;
        for (int read = 0; read < 100_000; read++) {
            continued += pattern.continues(from + (long) random.nextInt(PAGES) * PAGE, PAGE) ? 1 : 0;
        }
        return continued;
    }
}
