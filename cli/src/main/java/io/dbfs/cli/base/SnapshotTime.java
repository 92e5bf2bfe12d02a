package io.dbfs.cli.base;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats the times in listings of snapshots, which may be only seconds apart. */
public final class SnapshotTime {
    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());

    private SnapshotTime() {}

    /** Returns a time in the time zone of this host. */
    public static String of(Instant time) {
        return FORMAT.format(time);
    }

    /** As {@link #of(Instant)}, for nanoseconds since 1970. */
    public static String of(long epochNanos) {
        return of(Instant.EPOCH.plusNanos(epochNanos));
    }
}
