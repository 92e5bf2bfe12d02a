package io.dbfs.cli.files;

import io.dbfs.common.config.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** Converts the times in arguments to the form of the file API. */
final class PastTime {
    private PastTime() {}

    /** Returns nanoseconds since the epoch, or nothing if the text is no {@link Timestamps timestamp} or out of range. */
    static Optional<Long> nanos(String text, Instant now) {
        try {
            return Timestamps.parse(text, now, ZoneId.systemDefault())
                    .map(time -> Duration.between(Instant.EPOCH, time).toNanos());
        } catch (ArithmeticException outOfRange) {
            return Optional.empty();
        }
    }
}
