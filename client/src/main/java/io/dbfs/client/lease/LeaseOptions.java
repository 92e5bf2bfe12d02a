package io.dbfs.client.lease;

import io.dbfs.common.TimeSource;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Times of a mount's directory leases.
 *
 * @param shipDelay how long a change waits for others to share its commit
 * @param timeout after which an operation that waits fails with ETIMEDOUT
 */
public record LeaseOptions(Duration shipDelay, Duration timeout, TimeSource time) {
    /** After this many ship delays without a change, leases are returned and a run of changes is over. */
    static final int IDLE_DELAYS = 50;

    LongSupplier nanoTime() {
        return time.monotonic();
    }
}
