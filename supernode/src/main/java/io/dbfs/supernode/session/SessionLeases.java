package io.dbfs.supernode.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.common.SessionId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Leases of sessions. A session first seen by a new leader gets a full lease. Thread-safe. */
public final class SessionLeases {
    private final long leaseNanos;
    private final LongSupplier nanoTime;

    @GuardedBy("this")
    private final Map<SessionId, Renewal> renewals = new HashMap<>();

    private record Renewal(long atNanos, MountReport report) {}

    /** @param nanoTime monotonic clock, in nanoseconds from any origin */
    public SessionLeases(Duration lease, LongSupplier nanoTime) {
        this.leaseNanos = lease.toNanos();
        this.nanoTime = nanoTime;
    }

    /** Session timeout. */
    int leaseMillis() {
        return (int) TimeUnit.NANOSECONDS.toMillis(leaseNanos);
    }

    /** Renews a session's lease. */
    void renew(SessionId session) {
        renew(session, MountReport.NONE);
    }

    /** Renews a session's lease, and remembers what its mount has reported. */
    synchronized void renew(SessionId session, MountReport report) {
        renewals.put(session, new Renewal(nanoTime.getAsLong(), report));
    }

    /** Returns the last report of a session's mount; empty if none has arrived since this process became the leader. */
    public synchronized MountReport report(SessionId session) {
        Renewal last = renewals.get(session);
        return last == null ? MountReport.NONE : last.report;
    }

    /** Time since a session's last renewal. */
    public synchronized long silentMillis(SessionId session) {
        long now = nanoTime.getAsLong();
        Renewal last = renewals.get(session);
        return last == null ? 0 : TimeUnit.NANOSECONDS.toMillis(now - last.atNanos);
    }

    /** Returns those of {@code sessions} whose lease has expired, and forgets all other sessions. */
    synchronized List<SessionId> expired(Collection<SessionId> sessions) {
        long now = nanoTime.getAsLong();
        renewals.keySet().retainAll(sessions);
        List<SessionId> expired = new ArrayList<>();
        for (SessionId session : sessions) {
            Renewal last = renewals.computeIfAbsent(session, unknown -> new Renewal(now, MountReport.NONE));
            if (now - last.atNanos > leaseNanos) {
                expired.add(session);
            }
        }
        return expired;
    }

    /** Forgets all leases, because this process no longer leads. */
    synchronized void clear() {
        renewals.clear();
    }
}
