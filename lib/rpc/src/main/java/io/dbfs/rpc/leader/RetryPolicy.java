package io.dbfs.rpc.leader;

import java.time.Duration;

/**
 * Timeouts and backoff of an operation. The backoff is random, up to a limit that doubles from {@code firstBackoff} to {@code
 * lastBackoff}.
 *
 * @param operationTimeout an operation without a reply fails with ETIMEDOUT after this
 * @param probeAfter a server that has not replied after this is probed. If it replies to the probe, the request is repeated with
 *     the attempt timeout; otherwise another server is tried
 * @param attemptTimeout another server is tried after this in any case
 */
public record RetryPolicy(
        Duration operationTimeout,
        Duration probeAfter,
        Duration attemptTimeout,
        Duration firstBackoff,
        Duration lastBackoff) {
    public RetryPolicy {
        if (operationTimeout.isNegative() || operationTimeout.isZero()) {
            throw new IllegalArgumentException("operation timeout: " + operationTimeout + " (expected: > 0)");
        }
        if (attemptTimeout.isNegative() || attemptTimeout.isZero()) {
            throw new IllegalArgumentException("attempt timeout: " + attemptTimeout + " (expected: > 0)");
        }
        if (probeAfter.isNegative() || probeAfter.isZero()) {
            throw new IllegalArgumentException("probe after: " + probeAfter + " (expected: > 0)");
        }
        if (firstBackoff.isNegative() || firstBackoff.compareTo(lastBackoff) > 0) {
            throw new IllegalArgumentException(
                    "backoff: " + firstBackoff + " to " + lastBackoff + " (expected: 0 <= first <= last)");
        }
    }

    /** The defaults, with this operation timeout. */
    public static RetryPolicy of(Duration operationTimeout) {
        return new RetryPolicy(
                operationTimeout,
                Duration.ofSeconds(1),
                Duration.ofSeconds(4),
                Duration.ofMillis(20),
                Duration.ofMillis(500));
    }

    /** Limit of the backoff after attempt {@code attempt}, counted from 0; in nanoseconds. */
    long backoffNanos(int attempt) {
        int doublings = Math.min(attempt, 20);
        return Math.min(firstBackoff.toNanos() << doublings, lastBackoff.toNanos());
    }
}
