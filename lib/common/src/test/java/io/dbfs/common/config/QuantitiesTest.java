package io.dbfs.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class QuantitiesTest {
    @Test
    void sizesHaveBinaryUnits() {
        assertEquals(Optional.of(8L << 20), Quantities.bytes("8MiB"));
        assertEquals(Optional.of(1L << 10), Quantities.bytes("1 KiB"));
        assertEquals(Optional.empty(), Quantities.bytes("8"));
        assertEquals(Optional.empty(), Quantities.bytes("8MB"));
        assertEquals(Optional.empty(), Quantities.bytes("-1B"));
        assertEquals(Optional.empty(), Quantities.bytes("99999999999999PiB"));
    }

    @Test
    void durationsHaveUnits() {
        assertEquals(Optional.of(Duration.ofMillis(500)), Quantities.duration("500ms"));
        assertEquals(Optional.of(Duration.ofDays(7)), Quantities.duration("7d"));
        assertEquals(Optional.empty(), Quantities.duration("30"));
    }

    @Test
    void sizesAreToldInTheUnitThatFits() {
        assertEquals("0 B", Quantities.describeBytes(0));
        assertEquals("1023 B", Quantities.describeBytes(1023));
        assertEquals("1.5 KiB", Quantities.describeBytes(1536));
        assertEquals("100 GiB", Quantities.describeBytes(100L << 30));
        assertEquals("8.0 EiB", Quantities.describeBytes(Long.MAX_VALUE));
    }

    @Test
    void timesAreToldInTheUnitThatFits() {
        assertEquals("119 s", Quantities.describeTime(Duration.ofSeconds(119)));
        assertEquals("2 min", Quantities.describeTime(Duration.ofSeconds(179)));
        assertEquals("47 h", Quantities.describeTime(Duration.ofMinutes(47 * 60 + 59)));
        assertEquals("5 d", Quantities.describeTime(Duration.ofDays(5)));
    }

    @Test
    void whatIsWrittenIsRead() {
        assertEquals("8MiB", Quantities.text(8L << 20));
        assertEquals("1536KiB", Quantities.text(1536L << 10));
        assertEquals("0B", Quantities.text(0));
        assertEquals("800ms", Quantities.text(Duration.ofMillis(800)));
        assertEquals("90s", Quantities.text(Duration.ofSeconds(90)));
        assertEquals("10m", Quantities.text(Duration.ofMinutes(10)));
    }
}
