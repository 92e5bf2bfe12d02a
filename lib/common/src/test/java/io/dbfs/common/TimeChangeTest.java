package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.AttributeChange.TimeChange;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class TimeChangeTest {
    @Test
    void timesWithinRangeAreKeptToTheNanosecond() {
        assertEquals(
                1_000_000_007_000_000_123L, TimeChange.to(1_000_000_007, 123).nanos());
        assertEquals(-999_999_999, TimeChange.to(-1, 1).nanos());
    }

    @Test
    void timesOutOfRangeAreClampedAndNeverWrap() {
        long last = Instant.parse("2262-04-11T23:47:16Z").getEpochSecond() * 1_000_000_000;
        for (String date :
                new String[] {"2262-04-11T23:47:16Z", "2300-01-01T00:00:00Z", "+1000000000-12-31T00:00:00Z"}) {
            assertEquals(
                    last,
                    TimeChange.to(Instant.parse(date).getEpochSecond(), 999_999_999)
                            .nanos(),
                    date);
        }
        assertEquals(last, TimeChange.to(Long.MAX_VALUE, 999_999_999).nanos());
        assertEquals(-last, TimeChange.to(Long.MIN_VALUE, 0).nanos());
        assertEquals(
                -last,
                TimeChange.to(Instant.parse("1600-01-01T00:00:00Z").getEpochSecond(), 5)
                        .nanos());
    }
}
