package io.dbfs.names.lease;

import io.dbfs.common.SessionId;
import io.dbfs.names.state.LeaseTable;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.JournalState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The leader's in-memory lease state for one term: pending recalls and unresponsive holders. A new leader starts empty,
 * so it measures timeouts from the start of its term. Thread-safe; futures complete outside of its lock.
 */
public final class LeaseRecalls {
    private static final long COOLDOWN_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long COOLDOWN_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);
    private static final int COOLDOWNS_MAX = 16_384;

    private final LongSupplier nanoTime;
    private final Map<Long, Holder> holders = new HashMap<>();

    /** The cooldown of each lease, oldest first. */
    private final Map<Long, Cooldown> cooldowns = new LinkedHashMap<>();

    /** When the connections of sessions were closed, for those that were closed recently. */
    private final Map<Long, Long> disconnectedNanos = new HashMap<>();

    private long checkedNanos;

    private record Cooldown(long sinceNanos, long nanos) {}

    private static final class Holder {
        /** A future for each recalled lease, which completes when the lease is returned. */
        final Map<Long, CompletableFuture<Void>> recalled = new HashMap<>();

        /** A future for each pending barrier. Barriers never cause a revocation. */
        final Map<Long, CompletableFuture<Void>> barriers = new ConcurrentHashMap<>();

        /** Completes when there is a recall that was not sent yet. */
        CompletableFuture<Void> news = new CompletableFuture<>();

        long renewedNanos;
        boolean revoked;
        boolean restartable;

        Holder(long nowNanos) {
            renewedNanos = nowNanos;
        }
    }

    /** @param nanoTime a monotonic clock */
    public LeaseRecalls(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        checkedNanos = nanoTime.getAsLong();
    }

    private Holder holder(long journal) {
        return holders.computeIfAbsent(journal, unknown -> new Holder(nanoTime.getAsLong()));
    }

    /** Promises not to revoke a journal for {@link LeaseTimes#REVOKE}; ESTALE if that is too late. */
    public synchronized JournalState renew(LeaseTable table, long journal) {
        JournalState state = table.activeJournal(journal);
        Holder holder = holder(journal);
        if (holder.revoked) {
            throw LeaseTable.ended(journal);
        }
        holder.renewedNanos = nanoTime.getAsLong();
        return state;
    }

    /** Records that the mount of a journal has a keeper. */
    public synchronized void restartable(long journal) {
        holder(journal).restartable = true;
    }

    /**
     * Records that a mount's connection was closed. A host that has failed or is cut off closes nothing, so if the mount has a keeper, a
     * successor is about to ship its journal.
     */
    public synchronized void disconnected(long session) {
        long now = nanoTime.getAsLong();
        disconnectedNanos.values().removeIf(nanos -> now - nanos > LeaseTimes.RESTART.toNanos());
        disconnectedNanos.put(session, now);
    }

    private Duration revokeTimeout(Holder holder, long session, long nowNanos) {
        Long closed = disconnectedNanos.get(session);
        boolean restarting = holder.restartable && closed != null && nowNanos - closed <= LeaseTimes.RESTART.toNanos();
        return restarting ? LeaseTimes.RESTART : LeaseTimes.REVOKE;
    }

    /** Completes when {@link #recalled} has something new. The caller completes it when it stops waiting. */
    public synchronized CompletableFuture<Void> news(long journal) {
        return holder(journal).news;
    }

    /** All leases of a journal that others wait for: an earlier reply may have been lost. */
    public synchronized List<Long> recalled(long journal) {
        Holder holder = holder(journal);
        if (holder.news.isDone()) {
            holder.news = new CompletableFuture<>();
        }
        return Stream.concat(holder.recalled.keySet().stream(), holder.barriers.keySet().stream())
                .toList();
    }

    /** Recalls leases. Completes when {@link #update} finds that their present holders have them no longer. */
    public CompletableFuture<Void> recall(LeaseTable table, Collection<Long> leases) {
        List<CompletableFuture<Void>> returns = new ArrayList<>();
        List<CompletableFuture<Void>> news = new ArrayList<>();
        synchronized (this) {
            for (long lease : leases) {
                long journal = table.holder(lease);
                if (journal != LeaseTable.NOBODY) {
                    Holder holder = holder(journal);
                    returns.add(holder.recalled.computeIfAbsent(lease, first -> {
                        news.add(holder.news);
                        return new CompletableFuture<>();
                    }));
                }
            }
        }
        news.forEach(future -> future.complete(null));
        return CompletableFuture.allOf(returns.toArray(CompletableFuture[]::new));
    }

    /**
     * Completes when the current entries of these journals are flushed, except those of unresponsive mounts. Holders
     * keep their leases: a nonexistent lease is recalled, whose return follows all earlier entries. The caller
     * completes the future when it stops waiting.
     *
     * @param id negative, and unique among all leaders
     */
    public CompletableFuture<Void> barrier(List<JournalState> journals, long id) {
        Map<Holder, CompletableFuture<Void>> returns = new HashMap<>();
        List<CompletableFuture<Void>> news = new ArrayList<>();
        synchronized (this) {
            for (JournalState journal : journals) {
                Holder holder = holder(journal.getId());
                if (journal.getLeases() > 0 && isResponsive(journal.getId())) {
                    returns.put(holder, holder.barriers.computeIfAbsent(id, first -> new CompletableFuture<>()));
                    news.add(holder.news);
                }
            }
        }
        news.forEach(future -> future.complete(null));
        CompletableFuture<Void> all = CompletableFuture.allOf(returns.values().toArray(CompletableFuture[]::new));
        CompletableFuture<Void> _ = all.thenRun(() -> returns.keySet().forEach(holder -> holder.barriers.remove(id)));
        return all;
    }

    /** A batch that returns these leases was applied, and has left its journal in this state. Ends the barriers that it has passed. */
    public void shipped(JournalState journal, Collection<Long> returned) {
        Map<Long, CompletableFuture<Void>> barriers;
        synchronized (this) {
            barriers = holder(journal.getId()).barriers;
        }
        barriers.forEach((id, passed) -> {
            // Without leases a mount asks for no recalls.
            if (journal.getLeases() == 0 || returned.contains(id)) {
                barriers.remove(id);
                passed.complete(null);
            }
        });
    }

    /** Whether any request is waiting for a lease. */
    public synchronized boolean isRecalling() {
        return holders.values().stream().anyMatch(holder -> !holder.recalled.isEmpty());
    }

    /** Ends the recalls that are over in this state. */
    public void update(LeaseTable table) {
        List<CompletableFuture<Void>> over = new ArrayList<>();
        synchronized (this) {
            holders.forEach((journal, holder) -> holder.recalled.entrySet().removeIf(recall -> {
                boolean returned = table.holder(recall.getKey()) != journal;
                if (returned) {
                    coolDown(recall.getKey());
                    over.add(recall.getValue());
                }
                return returned;
            }));
        }
        over.forEach(future -> future.complete(null));
    }

    /** A directory that mounts share is faster without a lease, so the pause doubles with each recall. */
    private void coolDown(long lease) {
        long now = nanoTime.getAsLong();
        Cooldown last = cooldowns.remove(lease);
        long nanos = last == null || now - last.sinceNanos() > 2 * COOLDOWN_NANOS_MAX
                ? COOLDOWN_NANOS_MIN
                : Math.min(2 * last.nanos(), COOLDOWN_NANOS_MAX);
        cooldowns.put(lease, new Cooldown(now, nanos));
        if (cooldowns.size() > COOLDOWNS_MAX) {
            cooldowns.remove(cooldowns.keySet().iterator().next());
        }
    }

    /** Whether a lease was recalled too recently to be granted again. */
    public synchronized boolean isCoolingDown(long lease) {
        Cooldown last = cooldowns.get(lease);
        return last != null && nanoTime.getAsLong() - last.sinceNanos() < last.nanos();
    }

    /**
     * Returns the journals to revoke, which can no longer be renewed: unresponsive ones that block a request or whose
     * session has ended. It must be called about once per second.
     */
    public synchronized List<JournalState> expired(NamesReader names) {
        long now = nanoTime.getAsLong();
        if (now - checkedNanos > LeaseTimes.HOLD.toNanos()) {
            // This process was paused, and renewals may wait in its sockets.
            holders.values().forEach(holder -> holder.renewedNanos = now);
        }
        checkedNanos = now;
        List<JournalState> expired = new ArrayList<>();
        Set<Long> open = new HashSet<>();
        for (JournalState journal : names.leases().journals()) {
            if (LeaseTable.isRevoked(journal)) {
                continue;
            }
            open.add(journal.getId());
            Holder holder = holder(journal.getId());
            holder.revoked |= now - holder.renewedNanos
                            > revokeTimeout(holder, journal.getSession(), now).toNanos()
                    && (!holder.recalled.isEmpty()
                            || names.session(new SessionId(journal.getSession()))
                                    .isEmpty());
            if (holder.revoked) {
                expired.add(journal);
            }
        }
        holders.entrySet()
                .removeIf(known -> !open.contains(known.getKey())
                        && known.getValue().recalled.isEmpty());
        return expired;
    }

    /** Whether the mount of a journal has renewed its leases recently. */
    public synchronized boolean isResponsive(long journal) {
        return nanoTime.getAsLong() - holder(journal).renewedNanos <= LeaseTimes.REVOKE.toNanos();
    }
}
