package io.dbfs.admin.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

final class ConversionWaitTest {
    private Duration waited = Duration.ZERO;
    private int renewals;

    private boolean await(long dataBytes, Duration conversion) {
        return ConversionWait.await(
                dataBytes,
                round -> {
                    waited = waited.plus(round);
                    assertTrue(waited.toDays() < 100, "the wait has no deadline");
                    return waited.compareTo(conversion) >= 0;
                },
                () -> renewals++);
    }

    @Test
    void aServerThatNeverReturnsIsGivenUp() {
        assertFalse(await(0, ChronoUnit.FOREVER.getDuration()));
        assertEquals(Duration.ofMinutes(30), waited);
        assertEquals(2, renewals);
    }

    @Test
    void aLargeNodeGetsMoreTime() {
        assertTrue(await(1_000_000_000_000L, Duration.ofHours(10)));
        assertEquals(59, renewals);
    }
}
