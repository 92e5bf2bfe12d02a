package io.dbfs.client.inode;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.client.codec.QuotaCalls;
import io.dbfs.client.model.Headroom;
import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Standing;
import io.dbfs.client.model.Headroom.Subject;
import io.dbfs.client.model.QuotaKinds;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.rpc.leader.RemoteCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The quotas that a mount is using, and which directories they apply to. Thread-safe; methods block for requests.
 *
 * <p>If the supernode does not answer, the last known figures stay in force, so that open files remain writable as without quotas.
 * Only a refusal waits for the supernode, because the estimate does not include deletions.
 */
public final class QuotaLedger {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaLedger.class);
    private static final long USAGE_VALID_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Other mounts may move directories between quotas. */
    private static final long PLACE_VALID_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final long OUTAGE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int CACHED_MAX = 10_000;

    /** The operations that the ledger needs from its mount. */
    public interface Mount {
        QuotaKinds kinds();

        /** Sends a request to the supernode. */
        Headroom ask(RemoteCall<Headroom> request, Duration timeout);

        /** Sends a request with the timeout of the current operation. */
        Headroom ask(RemoteCall<Headroom> request);

        /** Returns how many times the mount has renewed its session. */
        long renewals();

        /** Sends the buffered changes of the namespace to the supernode. */
        void flushNames();

        /** Commits all buffered writes. */
        void flushContents();
    }

    private record Place(List<Subject> quotas, long revision, long fetchedNanos) {}

    private final Mount mount;
    private final Recounts recounts;
    private final LongSupplier nanoTime;
    private final Cache<InodeId, Place> places = Caffeine.newBuilder()
            .maximumSize(CACHED_MAX)
            .executor(Runnable::run)
            .build();

    @GuardedBy("this")
    private final Map<Subject, QuotaAccount> accounts = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    @GuardedBy("this")
    private long revision;

    @GuardedBy("this")
    private long revisionNanos;

    /** The threads that are in {@link #overdraw}. */
    private final Set<Thread> overdrawing = ConcurrentHashMap.newKeySet();

    /** The threads that are in {@link #withCredit}. */
    private final Map<Thread, Amount> credits = new ConcurrentHashMap<>();

    private volatile long pausedUntilNanos;

    public QuotaLedger(Mount mount, LongSupplier nanoTime) {
        this.mount = mount;
        this.nanoTime = nanoTime;
        revisionNanos = nanoTime.getAsLong();
        pausedUntilNanos = revisionNanos;
        recounts = new Recounts(mount::renewals, nanoTime);
    }

    QuotaKinds kinds() {
        return mount.kinds();
    }

    /** Returns the quotas of a directory and of those above it. */
    List<Subject> above(@Nullable InodeId directory) {
        QuotaKinds kinds = mount.kinds();
        if (directory == null || !kinds.directories()) {
            return List.of();
        }
        Place known = places.getIfPresent(directory);
        long now = nanoTime.getAsLong();
        if (known != null && known.revision() == kinds.revision() && now - known.fetchedNanos() < PLACE_VALID_NANOS) {
            return known.quotas();
        }
        Optional<Headroom> reply = locate(directory);
        reply.ifPresent(this::update);
        // The directory of an open file may have been removed. The file then stays under the quotas that it had.
        List<Subject> quotas = reply.map(Headroom::above).orElse(known == null ? List.of() : known.quotas());
        places.put(directory, new Place(quotas, kinds.revision(), now));
        return quotas;
    }

    private Optional<Headroom> locate(InodeId directory) {
        for (int attempt = 1; ; attempt++) {
            try {
                return ask(
                        QuotaCalls.headroom(Optional.of(directory), List.of(), /* fresh= */ false, Optional.empty()));
            } catch (FsException refused) {
                if (refused.errno() != Errno.ENOENT) {
                    throw refused;
                }
                if (attempt > 1) {
                    return Optional.empty();
                }
                mount.flushNames();
            }
        }
    }

    /** A new directory has the quotas of its parent, which saves a request. */
    void created(InodeId directory, InodeId parent) {
        Place known = places.getIfPresent(parent);
        if (known != null) {
            places.put(directory, known);
        }
    }

    /** Records that this mount has moved a directory between quotas. */
    void moved() {
        // The supernode must know the move before it is asked again.
        mount.flushNames();
        places.invalidateAll();
    }

    /** Records that this mount may have deleted a file. */
    void deleted() {
        recounts.deleted();
    }

    /** Records that this mount has closed a deleted file. */
    void released() {
        recounts.released();
    }

    /** Charges some growth to quotas if it fits into their estimates, and otherwise charges nothing. */
    boolean tryCharge(List<Subject> subjects, Amount growth) {
        refresh(subjects);
        return chargeIfAllowed(subjects, growth, /* charges= */ true).isEmpty();
    }

    /** Charges growth that cannot be refused. */
    synchronized void charge(List<Subject> subjects, Amount growth) {
        known(subjects).forEach(account -> account.charge(growth));
    }

    /** Fails with EDQUOT if some growth exceeds a quota. Before that, this mount's changes are flushed and counted exactly. */
    void requireRoom(List<Subject> subjects, Amount growth) {
        require(subjects, growth, /* charges= */ false);
    }

    /** Checks growth that is about to happen as {@link #requireRoom} does, and charges it. */
    void admit(List<Subject> subjects, Amount growth) {
        require(subjects, growth, /* charges= */ true);
    }

    private void require(List<Subject> subjects, Amount growth, boolean charges) {
        refresh(subjects);
        Optional<Subject> full = chargeIfAllowed(subjects, growth, charges);
        Recounts.Wait wait = recounts.begin();
        while (full.isPresent()) {
            Headroom reply = settle(subjects, Optional.empty());
            full = chargeIfAllowed(subjects, growth, charges);
            if (full.isPresent() && !wait.pauseBeforeRefusal(reply)) {
                throw new FsException(
                        Errno.EDQUOT,
                        "the quota of " + reply.describe(full.get()) + " would be exceeded; see: dbfs quota list");
            }
        }
    }

    /** Runs operations whose growth is charged, but never refused. */
    <T> T overdraw(Supplier<T> operations) {
        boolean outermost = overdrawing.add(Thread.currentThread());
        try {
            return operations.get();
        } finally {
            if (outermost) {
                overdrawing.remove(Thread.currentThread());
            }
        }
    }

    /** Runs operations that may exceed directory quotas by some amount. Calls must not be nested. */
    <T> T withCredit(Amount credit, Supplier<T> operations) {
        credits.put(Thread.currentThread(), credit);
        try {
            return operations.get();
        } finally {
            credits.remove(Thread.currentThread());
        }
    }

    /** Returns the usage below a directory, including this mount's changes; none while the usage index is being built. */
    Amount below(InodeId directory, List<Subject> subjects) {
        Recounts.Wait wait = recounts.begin();
        Headroom reply;
        do {
            reply = settle(subjects, Optional.of(directory));
        } while (reply.moved().isPresent() && wait.pauseIfInexact(reply));
        return reply.moved().orElse(Amount.NONE);
    }

    /** Returns the latest figures of some quotas. */
    List<Standing> standings(List<Subject> subjects) {
        refresh(subjects);
        synchronized (this) {
            return known(subjects).stream().map(QuotaAccount::latest).toList();
        }
    }

    @GuardedBy("this")
    private List<QuotaAccount> known(List<Subject> subjects) {
        List<QuotaAccount> found = new ArrayList<>(subjects.size());
        for (Subject subject : subjects) {
            QuotaAccount account = accounts.get(subject);
            if (account != null) {
                found.add(account);
            }
        }
        return found;
    }

    /** Returns a quota that has no room, if there is one. */
    private synchronized Optional<Subject> chargeIfAllowed(List<Subject> subjects, Amount growth, boolean charges) {
        for (Subject subject : subjects) {
            QuotaAccount account = accounts.get(subject);
            Amount credit = subject.kind() == Subject.Kind.DIRECTORY
                    ? credits.getOrDefault(Thread.currentThread(), Amount.NONE)
                    : Amount.NONE;
            if (account != null && !account.allows(growth, credit) && !overdrawing.contains(Thread.currentThread())) {
                return Optional.of(subject);
            }
        }
        if (charges) {
            charge(subjects, growth);
        }
        return Optional.empty();
    }

    private void refresh(List<Subject> subjects) {
        if (isOutdated(subjects)) {
            ask(QuotaCalls.headroom(Optional.empty(), subjects, /* fresh= */ false, Optional.empty()))
                    .ifPresent(this::update);
        }
    }

    private synchronized boolean isOutdated(List<Subject> subjects) {
        long now = nanoTime.getAsLong();
        if (revision != mount.kinds().revision()) {
            revision = mount.kinds().revision();
            revisionNanos = now;
        }
        for (Subject subject : subjects) {
            QuotaAccount account = accounts.get(subject);
            if (account == null
                    || now - account.fetchedNanos() >= USAGE_VALID_NANOS
                    || account.fetchedNanos() - revisionNanos < 0) {
                return true;
            }
        }
        return false;
    }

    private synchronized void update(Headroom reply) {
        long now = nanoTime.getAsLong();
        reply.quotas().forEach((subject, standing) -> {
            QuotaAccount account = accounts.get(subject);
            if (account == null) {
                accounts.put(subject, new QuotaAccount(standing, now));
            } else if (now - account.fetchedNanos() >= USAGE_VALID_NANOS
                    || !standing.limit().equals(account.latest().limit())
                    || account.fetchedNanos() - revisionNanos < 0) {
                account.update(standing, now);
            }
        });
        Iterator<Subject> oldest = accounts.keySet().iterator();
        while (accounts.size() > CACHED_MAX) {
            oldest.next();
            oldest.remove();
        }
    }

    private Headroom settle(List<Subject> subjects, Optional<InodeId> moved) {
        Map<Subject, Amount> chargedBefore = new HashMap<>();
        synchronized (this) {
            subjects.forEach(subject -> Optional.ofNullable(accounts.get(subject))
                    .ifPresent(account -> chargedBefore.put(subject, account.charged())));
        }
        mount.flushContents();
        mount.flushNames();
        Headroom reply = mount.ask(QuotaCalls.headroom(Optional.empty(), subjects, /* fresh= */ true, moved));
        pausedUntilNanos = nanoTime.getAsLong();
        synchronized (this) {
            update(reply);
            reply.quotas().forEach((subject, standing) -> {
                QuotaAccount account = accounts.get(subject);
                if (account != null && reply.fresh()) {
                    account.settle(standing, chargedBefore.getOrDefault(subject, Amount.NONE), nanoTime.getAsLong());
                }
            });
        }
        return reply;
    }

    private boolean isPaused() {
        return nanoTime.getAsLong() - pausedUntilNanos < 0;
    }

    /** Returns empty if the supernode does not answer. */
    private Optional<Headroom> ask(RemoteCall<Headroom> request) {
        if (isPaused()) {
            return Optional.empty();
        }
        try {
            return Optional.of(mount.ask(request, REQUEST_TIMEOUT));
        } catch (FsException failure) {
            if (failure.errno() != Errno.ETIMEDOUT) {
                throw failure;
            }
            LOG.warn(
                    "quotas are enforced with the last known usage, because the supernode is not responding: {}",
                    failure.getMessage());
            pausedUntilNanos = nanoTime.getAsLong() + OUTAGE_PAUSE_NANOS;
            return Optional.empty();
        }
    }
}
