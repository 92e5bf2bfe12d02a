package io.dbfs.client.lease;

import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.CallDeadline;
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

    /** Returns the deadline of the calling thread's operation. */
    CallDeadline deadline() {
        return ThreadOperation.current().deadline(timeout, nanoTime());
    }
}
