package io.dbfs.support.invalidation;

import java.time.Duration;

/**
 * Timing of the cache leases, which ensure that nothing stale is served for longer than a second after a stream breaks. A
 * contract between mounts and leaders, and therefore not configurable.
 */
public final class CacheLeaseTimes {
    /** Interval of a mount's pings. */
    public static final Duration PING = Duration.ofMillis(200);

    /**
     * A mount's cache is valid for this long after it sent the last answered ping. Longer than some lost pings and a garbage
     * collection pause.
     */
    public static final Duration LEASE = Duration.ofMillis(800);

    /** The kernel's cache expires this long after the same ping. */
    public static final Duration KERNEL_LEASE = Duration.ofSeconds(1);

    /** How long a leader waits for a mount that does not acknowledge: the lease plus clock drift. */
    public static final Duration LEASE_AT_LEADER = Duration.ofMillis(850);

    private CacheLeaseTimes() {}
}
