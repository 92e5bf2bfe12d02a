package io.dbfs.cluster.leader;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Lock leases of mounts. A mount first seen by a new leader gets a full lease. A mount counts its lease from the moment it sends
 * a renewal, so its view of the lease always ends before the one here. Thread-safe.
 */
final class LockLeases {
    private final long leaseNanos;
    private final LongSupplier nanoClock;

    @GuardedBy("this")
    private final Map<Long, Long> renewedNanos = new HashMap<>();

    /** Expired leases, which cannot be renewed. */
    @GuardedBy("this")
    private final Set<Long> ended = new HashSet<>();

    LockLeases(Duration lease, LongSupplier nanoClock) {
        this.leaseNanos = lease.toNanos();
        this.nanoClock = nanoClock;
    }

    /** Forgets all leases after a change of leadership. */
    synchronized void clear() {
        renewedNanos.clear();
        ended.clear();
    }

    /** Renews a holder's lease; false if it has expired. */
    synchronized boolean renew(long holder) {
        if (ended.contains(holder)) {
            return false;
        }
        renewedNanos.put(holder, nanoClock.getAsLong());
        return true;
    }

    /** Returns those of {@code holders} whose lease has expired. They stay expired until they are gone from {@code holders}. */
    synchronized List<Long> expired(Collection<Long> holders) {
        long now = nanoClock.getAsLong();
        ended.retainAll(holders);
        List<Long> expired = new ArrayList<>();
        for (long holder : holders) {
            if (ended.contains(holder) || now - renewedNanos.computeIfAbsent(holder, ignored -> now) > leaseNanos) {
                ended.add(holder);
                expired.add(holder);
            }
        }
        renewedNanos.values().removeIf(renewed -> now - renewed > leaseNanos);
        return expired;
    }
}
