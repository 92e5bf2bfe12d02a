package io.dbfs.raft.jraft;

import java.time.Duration;
import java.util.Optional;

/** Backoff for reopening a halted replica. Used by one thread. */
final class ReopenPolicy {
    /**
     * The number of consecutive failed attempts after which the process exits, because a restart may fix what reopening
     * does not.
     */
    static final int ATTEMPTS_MAX = 10;

    private static final Duration DELAY_MIN = Duration.ofSeconds(1);
    private static final Duration DELAY_MAX = Duration.ofSeconds(30);
    /** After running this long, a failure counts as a new one. */
    private static final Duration STABLE = Duration.ofMinutes(1);

    private int failures;

    /**
     * The delay before the next attempt; empty if there were too many.
     *
     * @param ran how long the replica ran before it failed; zero if it could not be opened
     */
    Optional<Duration> failed(Duration ran) {
        failures = ran.compareTo(STABLE) >= 0 ? 1 : failures + 1;
        if (failures > ATTEMPTS_MAX) {
            return Optional.empty();
        }
        Duration delay = DELAY_MIN.multipliedBy(1L << Math.min(failures - 1, 10));
        return Optional.of(delay.compareTo(DELAY_MAX) > 0 ? DELAY_MAX : delay);
    }
}
