package io.dbfs.client.contents;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how often a file's placement is refetched after a node did not have a chunk: at once the first time, then with
 * exponential backoff, because the cluster may not know yet either. Thread-safe.
 */
final class PlacementRenewal {
    static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    static final Duration MAX_PAUSE = Duration.ofMinutes(5);

    private final LongSupplier nanoTime;
    private boolean renewed;
    private long renewedNanos;
    private long pauseNanos = FIRST_PAUSE.toNanos();

    PlacementRenewal(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Whether to refetch now. The caller must do so if this returns true. */
    synchronized boolean isDue() {
        long now = nanoTime.getAsLong();
        long since = now - renewedNanos;
        if (renewed && since < pauseNanos) {
            return false;
        }
        // After a long time, the cause must be a new one: start again with the first pause.
        boolean again = renewed && since < 2 * MAX_PAUSE.toNanos();
        pauseNanos = again ? Math.min(2 * pauseNanos, MAX_PAUSE.toNanos()) : FIRST_PAUSE.toNanos();
        renewed = true;
        renewedNanos = now;
        return true;
    }
}
