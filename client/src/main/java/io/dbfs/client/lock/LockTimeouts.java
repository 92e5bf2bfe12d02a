package io.dbfs.client.lock;

import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.common.concurrent.CallDeadline;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How long the operations on locks wait for their cluster.
 *
 * @param hard whether a program that is queued for a lock continues to wait during an outage
 */
public record LockTimeouts(Duration operationTimeout, boolean hard, LongSupplier nanoTime) {
    /** Returns the deadline of the calling thread's operation. */
    CallDeadline deadline() {
        return ThreadOperation.current().deadline(operationTimeout, nanoTime);
    }
}
