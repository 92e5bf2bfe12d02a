package io.dbfs.supernode.contentbackup;

import io.dbfs.common.BackupTargets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The times at which the leader last heard from each run. A new leader gives every run a full lease. Thread-safe. */
final class RunLeases {
    private final LongSupplier nanoTime;
    private final Map<Long, Long> renewedNanos = new HashMap<>();
    private long term;

    RunLeases(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Extends a lease, and returns false if it has expired. */
    synchronized boolean renew(long currentTerm, long run) {
        if (hasExpired(currentTerm, run)) {
            return false;
        }
        renewedNanos.put(run, nanoTime.getAsLong());
        return true;
    }

    synchronized boolean hasExpired(long currentTerm, long run) {
        if (term != currentTerm) {
            term = currentTerm;
            renewedNanos.clear();
        }
        long now = nanoTime.getAsLong();
        return now - renewedNanos.computeIfAbsent(run, unseen -> now) > BackupTargets.LEASE.toNanos();
    }

    synchronized void retain(List<Long> runs) {
        renewedNanos.keySet().retainAll(runs);
    }
}
