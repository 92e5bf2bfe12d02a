package io.dbfs.cli.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.TimeSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ItemProgressTest {
    private final StringWriter terminal = new StringWriter();
    private final AtomicLong nanos = new AtomicLong();

    private ItemProgress start(String items, long expected) {
        return new ItemProgress(
                items,
                expected,
                new TerminalLine(new PrintWriter(terminal), true),
                new TimeSource(InstantSource.system(), nanos::get));
    }

    private String add(ItemProgress progress, long count) {
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        progress.add(count);
        return terminal.toString().replaceAll("(?s).*\r\u001b\\[K", "");
    }

    @Test
    void showsRateAndTimeLeftOnceItTakesLong() {
        ItemProgress progress = start("names", 1000);
        assertEquals("", add(progress, 100));
        assertEquals("200 of 1000 names, 100/s, 0:00:08 left", add(progress, 100));
        progress.close();
        assertEquals("", add(start("names", 0), 0), "the line is cleared");
    }

    @Test
    void showsNoTimeLeftWhereTheTotalIsNotKnownOrWasTooLow() {
        ItemProgress unknown = start("records", 0);
        add(unknown, 100);
        assertEquals("200 records, 100/s", add(unknown, 100));

        ItemProgress tooLow = start("bytes", 3 << 20);
        assertEquals("", add(tooLow, 2 << 20).replaceAll(".*records.*", ""));
        assertEquals("4.0 MiB, 2.0 MiB/s", add(tooLow, 2 << 20));
    }

    @Test
    void showsABarForAKnownNumberOfBytes() {
        ItemProgress progress = start("bytes", 8 << 20);
        add(progress, 1 << 20);
        assertEquals("[#####---------------] 2.0 MiB of 8.0 MiB, 1.0 MiB/s, 0:00:06 left", add(progress, 1 << 20));
    }
}
