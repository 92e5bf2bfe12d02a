package io.dbfs.cli.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cli.base.TerminalLine;
import io.dbfs.common.TimeSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The parts of put and get that need no gateway. */
final class CopyProgressTest {

    @Test
    void theProgressHasRateAndTimeLeft() {
        StringWriter terminal = new StringWriter();
        AtomicLong nanos = new AtomicLong();
        TimeSource time = new TimeSource(InstantSource.system(), nanos::get);
        CopyProgress progress = new CopyProgress(
                new FilePrinter(new PrintWriter(terminal), new PrintWriter(terminal), false),
                new TerminalLine(new PrintWriter(terminal), true),
                time);
        progress.expect(50 << 20);
        progress.expect(50 << 20);
        progress.scanned();

        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        progress.addBytes(20 << 20);
        // Too soon to be shown.
        progress.addBytes(1);

        assertEquals("\r\u001b[K0 of 2 files, 20.0 MiB, 10.0 MiB/s, 0:00:08 left", terminal.toString());
    }
}
