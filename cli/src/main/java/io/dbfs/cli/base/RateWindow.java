package io.dbfs.cli.base;

import io.dbfs.common.config.Quantities;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;

/** Estimates the throughput of the last few seconds and the remaining time. Not thread-safe. */
public final class RateWindow {
    private static final double NANOS_PER_SECOND = 1e9;

    private final long windowNanos;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** Begins at {@code nowNanos}, of a monotonic clock, with no bytes. */
    public RateWindow(Duration window, long nowNanos) {
        windowNanos = window.toNanos();
        samples.add(new Sample(nowNanos, 0));
    }

    /** When the last sample was taken. */
    public long lastNanos() {
        return samples.getLast().nanos();
    }

    /** Adds a sample with the total number of bytes done so far. */
    public void add(long nowNanos, long bytesDone) {
        samples.add(new Sample(nowNanos, bytesDone));
        while (nowNanos - samples.getFirst().nanos() > windowNanos && samples.size() > 2) {
            samples.remove();
        }
    }

    /**
     * Returns a text such as {@code 85.2 MiB/s, 0:12:05 left}. The time is omitted if there is no progress or no work
     * left.
     */
    public String describe(long bytesLeft) {
        return Quantities.describeBytes((long) perSecond()) + "/s" + left(bytesLeft);
    }

    /** Returns a text for items instead of bytes, such as {@code 850/s, 0:12:05 left}. */
    String describeItems(long itemsLeft) {
        return (long) perSecond() + "/s" + left(itemsLeft);
    }

    private double perSecond() {
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        double nanos = Math.max(1, last.nanos() - first.nanos());
        return Math.max(0, last.bytes() - first.bytes()) * NANOS_PER_SECOND / nanos;
    }

    private String left(long rest) {
        double perSecond = perSecond();
        return rest > 0 && perSecond > 0 ? ", " + time((long) Math.ceil(rest / perSecond)) + " left" : "";
    }

    private static String time(long seconds) {
        return String.format(Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }

    private record Sample(long nanos, long bytes) {}
}
