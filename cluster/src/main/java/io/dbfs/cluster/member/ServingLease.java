package io.dbfs.cluster.member;

import io.dbfs.common.SuspendDetector;
import io.dbfs.proto.ClusterDuty;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster's leader may serve clients. A cluster in a mirror pair needs a lease that the supernode
 * renews, so a partitioned cluster stops before its partner starts. Other clusters need no lease. Thread-safe.
 */
public final class ServingLease {
    private final LongSupplier nanoClock;
    private final Supplier<ClusterDuty> recorded;
    /** The duty in the cluster's state, or null if it must be read again. */
    private volatile @Nullable ClusterDuty duty;

    private volatile long untilNanos;

    /** When the last renewal was requested. */
    private volatile long renewedNanos;

    private final SuspendDetector suspends;
    /** Counts the calls of {@link #reset}. */
    private final AtomicLong resets = new AtomicLong();

    /** {@code recorded}: the duty in the cluster's state; the default instance if it belongs to no pair. */
    ServingLease(LongSupplier nanoClock, LongSupplier wallNanos, Supplier<ClusterDuty> recorded) {
        this.nanoClock = nanoClock;
        this.recorded = recorded;
        this.suspends = new SuspendDetector(nanoClock, wallNanos);
        this.untilNanos = nanoClock.getAsLong();
    }

    /** Whether clients may be served now. */
    public boolean isValid() {
        ClusterDuty now = duty();
        return now.getEpoch() == 0
                || (now.getServes()
                        && !suspends.wasSuspendedSince(renewedNanos)
                        && untilNanos - nanoClock.getAsLong() > 0);
    }

    /** The duty in the cluster's state. */
    public ClusterDuty duty() {
        ClusterDuty known = duty;
        if (known == null) {
            long before = resets.get();
            known = recorded.get();
            duty = known;
            if (resets.get() != before) {
                // The value may have been read before the change.
                duty = null;
            }
        }
        return known;
    }

    /** The duty in the cluster's state has changed, or another process may have changed it. */
    public void reset() {
        resets.incrementAndGet();
        duty = null;
        untilNanos = nanoClock.getAsLong();
    }

    /**
     * The supernode has renewed the lease.
     *
     * @param granted as replied; ignored if it is not the duty that the cluster has recorded
     * @param askedNanos when the report was sent that it replies to
     */
    public void renew(ClusterDuty granted, long askedNanos) {
        if (granted.getEpoch() == duty().getEpoch() && granted.getServes()) {
            untilNanos = askedNanos + TimeUnit.MILLISECONDS.toNanos(granted.getLeaseMillis());
            renewedNanos = askedNanos;
        }
    }
}
