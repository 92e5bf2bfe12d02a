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
    /** A lease is returned after this many ship delays without a change. */
    static final int IDLE_DELAYS = 50;

    /** Changes belong to one run while they are at most this many ship delays apart. */
    static final int RUN_DELAYS = 10;
}
