package io.dbfs.cli.files.copy;

import io.dbfs.cli.progress.RateWindow;
import io.dbfs.cli.progress.TerminalLine;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.Quantities;
import java.io.PrintWriter;
import java.time.Duration;

/** A line on the terminal with the files and bytes copied, the rate of the last seconds and the time left. Thread-safe. */
final class CopyProgress implements AutoCloseable {
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final Duration WINDOW = Duration.ofSeconds(5);

    private long files;
    private long bytes;
    /** Whether more files may be found, so that the time left is unknown. */
    private boolean scanning;

    private final TerminalLine line;
    private final TimeSource time;
    private final RateWindow rate;
    private long filesDone;
    /** Requests before one of these files' in a gateway's queue; -1: bytes have moved since. */
    private int ahead = -1;

    private long bytesDone;

    /** @param bytes expected in all */
    CopyProgress(int files, long bytes, TerminalLine line, TimeSource time) {
        this.files = files;
        this.bytes = bytes;
        this.line = line;
        this.time = time;
        rate = new RateWindow(WINDOW, time.monotonicNanos());
    }

    /** Prints to {@code err} if standard error is a terminal. */
    static CopyProgress start(PrintWriter err, TimeSource time) {
        return new CopyProgress(0, 0, TerminalLine.onStandardError(err), time);
    }

    /** Adds a file that the scan has found to the totals. */
    synchronized void expect(long sizeBytes) {
        files++;
        bytes += sizeBytes;
        scanning = true;
    }

    /** Marks the totals as final. */
    synchronized void scanned() {
        scanning = false;
    }

    /** More bytes were copied; negative if some must be copied again. */
    synchronized void addBytes(long count) {
        bytesDone += count;
        ahead = -1;
        show();
    }

    /** A file waits for its turn at a gateway, behind so many requests. */
    synchronized void waiting(int requests) {
        ahead = requests;
        show();
    }

    /** A file is complete. */
    synchronized void addFile() {
        filesDone++;
        show();
    }

    private void show() {
        long now = time.monotonicNanos();
        if (now - rate.lastNanos() >= INTERVAL_NANOS) {
            rate.add(now, bytesDone);
            line.show(text());
        }
    }

    private String text() {
        String done = filesDone + " of " + files + (scanning ? "+" : "") + " files, "
                + Quantities.describeBytes(bytesDone) + ", ";
        return ahead >= 0
                ? done + rate.describe(0) + ", queued behind " + ahead
                : done + rate.describe(scanning ? 0 : bytes - bytesDone);
    }

    /** Makes room for a message. */
    synchronized void clear() {
        line.clear();
    }

    @Override
    public void close() {
        clear();
    }
}
