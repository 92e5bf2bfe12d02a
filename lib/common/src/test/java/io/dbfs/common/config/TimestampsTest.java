package io.dbfs.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimestampsTest {
    private static final Instant NOW = Instant.parse("2026-12-26T00:00:00Z");
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource({
        "2026-12-25 12:00, 2026-12-25T11:00:00Z",
        "2026-12-25T9:05:30, 2026-12-25T08:05:30Z",
        "2026-12-25, 2026-12-24T23:00:00Z",
        "2026-12-25T12:00:00.5Z, 2026-12-25T12:00:00.5Z",
        "2026-12-25 12:00 UTC, 2026-12-25T12:00:00Z",
        "2026-12-25 12:00:00 -0500, 2026-12-25T17:00:00Z",
        "1h30m, 2026-12-25T22:30:00Z",
        "2 days ago, 2026-12-24T00:00:00Z"
    })
    void timesAreLocalUnlessTheyHaveAnOffset(String text, Instant expected) {
        assertEquals(Optional.of(expected), Timestamps.parse(text, NOW, BERLIN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"01/02/2026", "2026-02-30", "2026-12-25 25:00", "12:00", "2026", ""})
    void ambiguousOrImpossibleTimesAreRefused(String text) {
        assertEquals(Optional.empty(), Timestamps.parse(text, NOW, BERLIN));
    }
}
