package io.dbfs.machine.runtime;

import java.time.Instant;
import java.time.InstantSource;

/** Provides the timestamp that a leader puts into each log entry. */
public final class LogClock {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private LogClock() {}

    /** The timestamp of an entry that a leader proposes now: nanoseconds since the epoch. */
    public static long stamp(InstantSource clock) {
        Instant now = clock.instant();
        return now.getEpochSecond() * NANOS_PER_SECOND + now.getNano();
    }
}
