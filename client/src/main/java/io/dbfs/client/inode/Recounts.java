package io.dbfs.client.inode;

import io.dbfs.client.model.Headroom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Decides how long a mount repeats a count of its usage that may still change. Thread-safe. */
final class Recounts {
    /** How long a call waits for the usage index to catch up, or for deleted files to be released. */
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A slow count adds only this much to the wait, so that time remains for the index to catch up after an outage. */
    private static final long ROUND_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Deleted files are released with the renewals of sessions. Unlike a duration, this number does not run out during an outage. */
    private static final int RELEASE_RENEWALS = 5;

    /**
     * After a wait for deleted files has timed out, they are assumed to be open, and deletions cause no wait for this
     * long.
     */
    private static final long STILL_OPEN_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final LongSupplier renewals;
    private final LongSupplier nanoTime;

    /** Until the mount has made this many renewals, files that it has deleted may still be charged. */
    private volatile long releasedByRenewal;

    private volatile long stillOpenUntilNanos;

    /** @param renewals returns how many times the mount has renewed its session */
    Recounts(LongSupplier renewals, LongSupplier nanoTime) {
        this.renewals = renewals;
        this.nanoTime = nanoTime;
        stillOpenUntilNanos = nanoTime.getAsLong();
    }

    /** Records that the mount may have deleted a file. */
    void deleted() {
        if (nanoTime.getAsLong() - stillOpenUntilNanos >= 0) {
            released();
        }
    }

    /** Records that the mount has closed a deleted file. */
    void released() {
        releasedByRenewal = renewals.getAsLong() + RELEASE_RENEWALS;
    }

    Wait begin() {
        return new Wait();
    }

    /** The repeated counts of one call. Used by one thread. */
    final class Wait {
        private final long firstRenewal = renewals.getAsLong();
        private long roundBeganNanos = nanoTime.getAsLong();
        private long waitedNanos;

        /** Pauses and returns true if a count lacks changes and time remains for another. */
        boolean pauseIfInexact(Headroom count) {
            return !count.isExact() && pause();
        }

        /** Like {@link #pauseIfInexact}, for a count that leaves no room. It also waits for the release of deleted files. */
        boolean pauseBeforeRefusal(Headroom count) {
            boolean hasOrphans = count.quotas().values().stream().anyMatch(Headroom.Standing::hasOrphans);
            boolean mayImprove = !count.isExact() || (hasOrphans && renewals.getAsLong() < releasedByRenewal);
            if (mayImprove && pause()) {
                return true;
            }
            if (hasOrphans && firstRenewal < releasedByRenewal) {
                stillOpenUntilNanos = nanoTime.getAsLong() + STILL_OPEN_NANOS;
            }
            return false;
        }

        private boolean pause() {
            long now = nanoTime.getAsLong();
            waitedNanos += Math.min(now - roundBeganNanos, ROUND_NANOS_MAX);
            roundBeganNanos = now;
            if (waitedNanos >= WAIT_NANOS) {
                return false;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
            return true;
        }
    }
}
