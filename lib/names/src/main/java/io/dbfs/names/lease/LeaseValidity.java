package io.dbfs.names.lease;

import io.dbfs.common.SuspendDetector;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** How long a mount may use its leases. A suspend of its host ends that time too. Not thread-safe. */
final class LeaseValidity {
    private final LongSupplier nanoTime;
    private final SuspendDetector suspends;
    private long untilNanos;
    private OptionalLong resumeBeforeRenewal = OptionalLong.empty();

    LeaseValidity(LongSupplier nanoTime, LongSupplier wallNanos) {
        this.nanoTime = nanoTime;
        suspends = new SuspendDetector(nanoTime, wallNanos);
        untilNanos = nanoTime.getAsLong();
    }

    /** Returns the remaining time. If it is not positive, other mounts may hold the leases. */
    long leftNanos() {
        long left = untilNanos - nanoTime.getAsLong();
        return suspends.lastResume().equals(resumeBeforeRenewal) ? left : Math.min(0, left);
    }

    /** A renewal was answered that had first been sent at this time of the monotonic clock. */
    void renewed(long sentNanos) {
        long until = sentNanos + LeaseTimes.HOLD.toNanos();
        OptionalLong resume = suspends.lastResume();
        if (sentNanos - resume.orElse(sentNanos) >= 0 && until - untilNanos >= 0) {
            untilNanos = until;
            resumeBeforeRenewal = resume;
        }
    }
}
