package io.dbfs.cli.base;

import io.dbfs.common.Progress;
import io.dbfs.common.TimeSource;
import io.dbfs.common.config.Quantities;
import java.time.Duration;

/**
 * Shows the completed items or bytes, the rate and the remaining time of a long-running command on the terminal.
 * Thread-safe.
 */
final class ItemProgress implements Progress.Step {

    private static final long QUIET_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final int BAR_WIDTH = 20;

    private final String items;
    private final long expected;
    private final TerminalLine line;
    private final TimeSource time;
    private final long startedNanos;
    private final RateWindow rate;
    private long done;

    /**
     * @param items such as "files"
     * @param expected the approximate total, or 0 if it is unknown
     */
    ItemProgress(String items, long expected, TerminalLine line, TimeSource time) {
        this.items = items;
        this.expected = expected;
        this.line = line;
        this.time = time;
        startedNanos = time.monotonicNanos();
        rate = new RateWindow(WINDOW, startedNanos);
    }

    @Override
    public synchronized void add(long count) {
        done += count;
        long now = time.monotonicNanos();
        if (now - startedNanos >= QUIET_NANOS && now - rate.lastNanos() >= INTERVAL_NANOS) {
            rate.add(now, done);
            line.show(text());
        }
    }

    private String text() {
        boolean known = done <= expected;
        return items.equals(Progress.BYTES)
                ? (known && expected > 0 ? bar() : "") + Quantities.describeBytes(done)
                        + (known ? " of " + Quantities.describeBytes(expected) : "")
                        + ", " + rate.describe(expected - done)
                : done + (known ? " of " + expected : "") + " " + items + ", " + rate.describeItems(expected - done);
    }

    private String bar() {
        int filled = (int) ((double) done / expected * BAR_WIDTH);
        return "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] ";
    }

    @Override
    public synchronized void close() {
        line.clear();
    }
}
