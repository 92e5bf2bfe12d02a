package io.dbfs.common.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QuantitiesTest {
    @ParameterizedTest
    @CsvSource({
        "8MiB, 8388608",
        "1 KiB, 1024",
        "10G, 10737418240",
        "10Gi, 10737418240",
        "10gib, 10737418240",
        "10GB, 10000000000",
        "1kB, 1000",
        "1.5GiB, 1610612736",
        "4096, 4096",
        "0, 0",
        "512 bytes, 512"
    })
    void sizesAreReadAsPeopleTypeThem(String text, long bytes) {
        assertEquals(Optional.of(bytes), Quantities.bytes(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1B", "1.5", "1,5G", "G", "10X", "1G1M", "99999999999999PiB"})
    void otherSizesAreRefused(String text) {
        assertEquals(Optional.empty(), Quantities.bytes(text));
    }

    @ParameterizedTest
    @CsvSource({
        "500ms, PT0.5S",
        "7d, P7D",
        "5min, PT5M",
        "1h30m, PT90M",
        "1h 30m, PT90M",
        "1.5h, PT90M",
        "2w, P14D",
        "2 Hours, PT2H",
        "0, PT0S"
    })
    void durationsAreReadAsPeopleTypeThem(String text, Duration time) {
        assertEquals(Optional.of(time), Quantities.duration(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "1h30", "-5m", "1M", "1month", "0.1ms", "999999999999999999w"})
    void ambiguousDurationsAreRefused(String text) {
        assertEquals(Optional.empty(), Quantities.duration(text));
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

    @Test
    void onlyACountOfOneHasASingularNoun() {
        assertEquals("0 chunks", Quantities.count(0, "chunk"));
        assertEquals("1 chunk", Quantities.count(1, "chunk"));
        assertEquals("2 directories", Quantities.count(2, "directory", "directories"));
    }
}
