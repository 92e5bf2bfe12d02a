package io.dbfs.client.lease;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Times of a mount's directory leases.
 *
 * @param shipDelay how long a change waits for others to share its commit
 * @param timeout after which an operation that waits fails with ETIMEDOUT
 * @param nanoTime a monotonic clock
 */
public record LeaseOptions(Duration shipDelay, Duration timeout, LongSupplier nanoTime) {
    /** After this many ship delays without a change, leases are returned and a run of changes is over. */
    static final int IDLE_DELAYS = 50;
}
