package io.dbfs.admin.node;

import java.time.Duration;
import java.util.function.Predicate;

/**
 * Waits for a server to encrypt its data directory. The server is stopped meanwhile and cannot be distinguished from
 * one that has died, so the wait is limited by the amount of data.
 */
final class ConversionWait {
    /** The maintenance window is renewed after each round. */
    private static final Duration ROUND = Duration.ofMinutes(10);

    private static final Duration LIMIT_MIN = Duration.ofMinutes(30);
    /** A slow hard disk that reads and writes at the same time. */
    private static final long SLOWEST_BYTES_PER_SECOND = 20_000_000;

    private ConversionWait() {}

    /**
     * Returns whether the conversion has ended in time.
     *
     * @param endsWithin waits for the end of the conversion, and returns false after the given time
     * @param betweenRounds is not run after the last round
     */
    static boolean await(long dataBytes, Predicate<Duration> endsWithin, Runnable betweenRounds) {
        Duration left = LIMIT_MIN.plusSeconds(dataBytes / SLOWEST_BYTES_PER_SECOND);
        while (!endsWithin.test(ROUND)) {
            left = left.minus(ROUND);
            if (left.compareTo(Duration.ZERO) <= 0) {
                return false;
            }
            betweenRounds.run();
        }
        return true;
    }
}
