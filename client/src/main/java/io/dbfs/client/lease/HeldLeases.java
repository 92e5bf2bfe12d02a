package io.dbfs.client.lease;

import com.google.protobuf.ByteString;
import io.dbfs.client.inflight.ThreadOperation;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.CallDeadline;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.names.lease.LeaseHolder;
import io.dbfs.names.lease.LeaseJournal;
import io.dbfs.names.lease.NotLeasedException;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.JournalState;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mount's current {@link LeaseHolder}, shared by programs' threads and those that ship and renew. Every use of a holder is under this
 * object's lock, and no request is. Thread-safe.
 */
final class HeldLeases {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLeases.class);

    private final NewFiles files;
    private final LostChanges lost;
    private final LongSupplier nanoTime;
    private final long delayNanos;
    private final LeaseOptions options;
    private @Nullable MountCaches caches;
    private @Nullable LeaseHolder holder;
    private final KeptStore store;
    private @Nullable JournalRecords records;

    /** A position in a holder's journal. */
    record Mark(LeaseHolder holder, long entry) {}

    HeldLeases(NewFiles files, LostChanges lost, LeaseOptions options, KeptStore store) {
        this.store = store;
        this.files = files;
        this.lost = lost;
        nanoTime = options.nanoTime();
        delayNanos = options.shipDelay().toNanos();
        this.options = options;
    }

    synchronized void attach(MountCaches ofMount) {
        caches = ofMount;
    }

    synchronized MountCaches caches() {
        return Objects.requireNonNull(caches);
    }

    synchronized @Nullable LeaseHolder current() {
        return holder;
    }

    synchronized void begin(LeaseHolder opened) {
        holder = opened;
        if (store.isKept()) {
            keep(opened, JournalRecords.of(store, opened.journal()));
        }
    }

    private void keep(LeaseHolder of, JournalRecords kept) {
        records = kept;
        of.journal().observe(kept);
    }

    /** Makes the journal of the previous daemon the current one, with the contents that were deferred under it. */
    synchronized Optional<LeaseHolder> inherit(TimeSource time) {
        return JournalRecords.claim(store).map(kept -> {
            LeaseHolder inherited = kept.restore(time);
            files.restore(inherited.journal().pending());
            keep(inherited, kept);
            holder = inherited;
            notifyAll();
            return inherited;
        });
    }

    /** Whether the mount has a keeper. */
    boolean isKept() {
        return store.isKept();
    }

    synchronized boolean covers(InodeId inode) {
        return holder != null && holder.covers(inode.value());
    }

    /** Reads a holder, current or not. */
    synchronized <R> R get(Supplier<R> question) {
        return question.get();
    }

    /** Changes a holder, and wakes the waiting threads. */
    synchronized void update(Runnable change) {
        change.run();
        notifyAll();
    }

    /** Runs a query on an inode. Returns empty if the query needs data that no lease covers. */
    synchronized <R> Optional<R> read(InodeId inode, Function<NamesReader, R> question) {
        LeaseHolder valid = awaitValid(inode);
        try {
            return valid == null ? Optional.empty() : Optional.of(question.apply(valid.names()));
        } catch (NotLeasedException elsewhere) {
            return Optional.empty();
        }
    }

    /**
     * Decides an operation on an inode, or on its entries; empty if there is no lease of it, or the supernode has to decide. Blocks while the
     * journal is full.
     *
     * @throws NotLeasedException if it needs a further lease
     */
    synchronized Optional<NameOutcome> decide(Intent intent, InodeId inode, NameOperation operation) {
        CallDeadline deadline = options.deadline();
        LeaseHolder valid = awaitValid(inode);
        while (valid != null && valid.isExhausted()) {
            await("the journal of directory leases", deadline);
            valid = awaitValid(inode);
        }
        if (valid == null || !valid.canDecide(operation)) {
            return Optional.empty();
        }
        NameOutcome outcome = valid.decide(intent, operation);
        if (outcome.getCreated() && outcome.getInode().getHomeCluster() != 0) {
            files.created(
                    outcome.getInode().getId(), new ClusterId(outcome.getInode().getHomeCluster()));
        }
        if (due(valid) > valid.journal().applied()) {
            notifyAll();
        }
        return Optional.of(outcome);
    }

    /**
     * Returns the holder if it covers the inode. Blocks while a renewal is overdue, because the supernode may have
     * revoked the leases.
     */
    private @Nullable LeaseHolder awaitValid(InodeId inode) {
        CallDeadline deadline = options.deadline();
        while (holder != null && holder.covers(inode.value())) {
            if (holder.validNanos() > 0) {
                return holder;
            }
            await("a renewal of directory leases", deadline);
        }
        return null;
    }

    /** Waits until a holder is known either to have its leases or to be revoked, or is not the current one. */
    synchronized void awaitRenewal(LeaseHolder of) {
        CallDeadline deadline = options.deadline();
        while (of.equals(holder) && !of.isRevoked() && of.isActive() && of.validNanos() <= 0) {
            await("a renewal of directory leases", deadline);
        }
    }

    /** As {@link LeaseHolder#linkedFiles}. */
    synchronized List<Long> linkedFiles(InodeId directory, ByteString name, boolean recursive) {
        return holder == null ? List.of() : holder.linkedFiles(directory.value(), name, recursive);
    }

    /** As {@link LeaseHolder#request}. Renewals begin now, because they bring the recalls. */
    synchronized boolean request(LeaseHolder of, long lease) {
        notifyAll();
        return !of.isRevoked() && of.request(lease);
    }

    private void await(String what, CallDeadline deadline) {
        if (deadline.hasPassed()) {
            throw new FsException(Errno.ETIMEDOUT, "timed out waiting for " + what);
        }
        ThreadOperation operation = ThreadOperation.current();
        operation.waitFor(what, null);
        try {
            TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.EINTR, "interrupted while waiting for " + what);
        } finally {
            operation.proceed();
        }
    }

    /** The journal up to an entry; null if that is shipped. A revoked journal is replayed as a whole. */
    synchronized @Nullable Mark unshipped(ToLongFunction<LeaseJournal> upTo) {
        if (holder == null) {
            return null;
        }
        long entry = upTo.applyAsLong(holder.journal());
        return holder.isRevoked() || entry > holder.journal().applied() ? new Mark(holder, entry) : null;
    }

    /** As {@link LeaseJournal#hurryCreationOf}, and wakes the thread that ships. */
    synchronized void hurryCreationOf(InodeId file) {
        if (holder != null && holder.journal().hurryCreationOf(file.value())) {
            notifyAll();
        }
    }

    /** Adds the return of all leases to the journal. */
    synchronized void giveBackAll() {
        if (holder != null) {
            holder.giveBackIdle(0);
        }
    }

    /** Waits until there are leases to renew. */
    synchronized LeaseHolder awaitRenewable() throws InterruptedException {
        while (holder == null || !holder.isActive() || holder.isRevoked()) {
            wait();
        }
        return holder;
    }

    private LeaseHolder awaitActive() throws InterruptedException {
        while (holder == null || !holder.isActive()) {
            wait();
        }
        return holder;
    }

    /** Waits until a part of the journal is to be shipped, and returns idle leases meanwhile. */
    synchronized Mark awaitDue() throws InterruptedException {
        while (true) {
            LeaseHolder active = awaitActive();
            active.giveBackIdle(LeaseOptions.IDLE_DELAYS * delayNanos);
            long due = due(active);
            if (active.isRevoked() || due > active.journal().applied()) {
                return new Mark(active, Math.min(due, beforePartialPack(active)));
            }
            TimeUnit.NANOSECONDS.timedWait(this, delayNanos / 4);
        }
    }

    /** A batch leaves out the files of a pack that was started recently, because that pack may still fill in time. */
    private long beforePartialPack(LeaseHolder of) {
        OptionalLong file = files.oldestAwaitingPack();
        return file.isEmpty() || of.isExhausted()
                ? of.journal().length()
                : of.journal().beforeCreation(file.getAsLong(), nanoTime.getAsLong() - delayNanos / 2);
    }

    private long due(LeaseHolder of) {
        return of.isExhausted() ? of.journal().length() : of.journal().due(nanoTime.getAsLong(), delayNanos);
    }

    /**
     * Moves closed files with deferred contents from an unreachable cluster to one of {@code homes}, if one is
     * suitable.
     */
    synchronized void leaveHome(LeaseHolder of, ClusterId unreachable, Set<Integer> homes) {
        MountCaches mount = caches();
        of.leaveHome(
                unreachable.value(),
                (file, home) ->
                        homes.contains(home) && files.move(new InodeId(file), unreachable, new ClusterId(home), mount));
    }

    /** A request for this holder has failed. Unless a retry may succeed, its leases are gone, and its journal has to be replayed. */
    synchronized void failed(LeaseHolder of, FsException failure) {
        if (!isFinal(failure)) {
            throw failure;
        }
        if (of.equals(holder) && !of.isRevoked()) {
            LOG.warn(
                    "the directory leases of this mount were revoked; its unflushed changes are now applied as ordinary operations");
            of.revoked();
            notifyAll();
        }
    }

    /** Whether repeating a request for a journal is pointless. */
    static boolean isFinal(FsException failure) {
        return switch (failure.errno()) {
            case ESTALE, EINVAL, E2BIG, EFBIG -> true;
            default -> false;
        };
    }

    /** Applies the reply to a replayed batch. */
    synchronized void replayed(LeaseHolder of, JournalState known) {
        lost.add(of.replayed(known), "they conflict with changes by other mounts");
    }

    /** Drops a holder. The changes that remain in its journal are lost for this reason. */
    synchronized void drop(LeaseHolder of, String why) {
        if (of.equals(holder)) {
            holder = null;
            lost.add(of.journal().pending(), why);
            if (records != null) {
                of.journal().observe(LeaseJournal.Observer.NONE);
                records.close();
                records = null;
            }
            files.clear();
            caches().invalidateNames();
            notifyAll();
        }
    }
}
