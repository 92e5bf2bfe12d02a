package io.dbfs.client.lock;

import io.dbfs.client.model.LockOutcome;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The lease for this mount's locks at one cluster. It runs from the time a renewal was sent, so it expires here before it expires
 * at the cluster. Guarded by its owner.
 */
final class LockLease {
    private long number;
    private long lengthNanos;
    private long validUntilNanos;

    /** The cluster's number of the lease; 0 for none. */
    long number() {
        return number;
    }

    boolean is(long which) {
        return number == which;
    }

    long validUntilNanos() {
        return validUntilNanos;
    }

    /** Whether the reply belongs to a newer lease. */
    boolean isFollowedBy(LockOutcome outcome) {
        return number != 0 && outcome.lease().number() > number;
    }

    /**
     * Updates the lease from a reply to a request sent at {@code sentNanos}.
     *
     * @throws FsException ENOLCK if the reply belongs to a lease that has ended
     */
    void update(long sentNanos, LockOutcome outcome) {
        long replied = outcome.lease().number();
        if (replied == 0) {
            return;
        }
        if (replied < number) {
            throw new FsException(Errno.ENOLCK, "lock lease " + replied + " ended");
        }
        if (replied > number) {
            number = replied;
            lengthNanos = TimeUnit.MILLISECONDS.toNanos(outcome.lease().lengthMillis());
            validUntilNanos = sentNanos + lengthNanos;
        } else {
            renewed(replied, sentNanos);
        }
    }

    Duration length() {
        return Duration.ofNanos(lengthNanos);
    }

    /** Continues the lease of an earlier daemon. The next renewal shows whether it still exists. */
    void resume(long inherited, Duration length, long nowNanos) {
        number = inherited;
        lengthNanos = length.toNanos();
        validUntilNanos = nowNanos + lengthNanos;
    }

    /** Extends the lease after a renewal sent at {@code sentNanos}. */
    void renewed(long which, long sentNanos) {
        if (number == which) {
            validUntilNanos = Math.max(validUntilNanos, sentNanos + lengthNanos);
        }
    }

    /** Drops the lease. */
    void end() {
        number = 0;
    }
}
