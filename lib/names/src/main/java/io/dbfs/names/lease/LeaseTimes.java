package io.dbfs.names.lease;

import java.time.Duration;

/** Timing of directory leases. A contract between mounts and the supernode, and therefore not configurable. */
public final class LeaseTimes {
    /** The longest that a renewal waits for a recall, and so the interval of renewals. */
    public static final Duration POLL = Duration.ofMillis(400);

    /** A holder uses its leases for this long after it sent the last renewal that was answered. */
    static final Duration HOLD = Duration.ofSeconds(2);

    /**
     * A holder that is unresponsive for this long can be revoked. This is {@link #HOLD} plus a margin for clock drift.
     */
    static final Duration REVOKE = Duration.ofSeconds(3);

    /** Replaces {@link #REVOKE} for a holder whose daemon is being restarted on a host that is alive. */
    static final Duration RESTART = Duration.ofSeconds(10);

    private LeaseTimes() {}
}
