package io.dbfs.support.invalidation;

import io.dbfs.proto.ChangedEntry;
import io.dbfs.rpc.request.ServedRequest;
import io.dbfs.rpc.request.ServedRequest.RequestWait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The mounts that subscribe to a group's changes, at its leader. Thread-safe; never blocks.
 *
 * <p>Names are sent to the mounts that have read names of the directory, and the change waits for them. Changed attributes are sent to
 * all mounts at once; times and links that a change of names has changed some milliseconds later and together. A change of permissions
 * waits for the mounts that have received the inode.
 *
 * <p>Contents change far more often and are seldom shared: a cluster notifies each mount that has read the file since the last
 * change, once, and waits for it. This gives close-to-open consistency.
 */
public final class InvalidationSubscribers {
    private final LongSupplier nanoTime;
    private final List<InvalidationSubscriber> subscribers = new CopyOnWriteArrayList<>();
    private volatile long graceEndsNanos;
    private volatile LongConsumer streamEnded = session -> {};

    /** @param nanoTime a monotonic clock */
    public InvalidationSubscribers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.graceEndsNanos = nanoTime.getAsLong();
    }

    /**
     * This process has become the leader. Leases granted by the previous leader are valid for up to one lease from now, and its
     * latest changes are unknown here.
     */
    public void succeed() {
        graceEndsNanos = nanoTime.getAsLong() + CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
        subscribers.forEach(InvalidationSubscriber::everythingChanged);
    }

    /** Sets the listener that is given the session of each stream that ends. It must not block. */
    public void onStreamEnd(LongConsumer listener) {
        streamEnded = listener;
    }

    void ended(InvalidationSubscriber subscriber) {
        streamEnded.accept(subscriber.session());
    }

    void add(InvalidationSubscriber subscriber) {
        subscribers.removeIf(InvalidationSubscriber::isExpired);
        subscribers.add(subscriber);
    }

    /**
     * Names and identities changed; notifies all mounts except the originator. Completes when no other mount serves the old names
     * from its cache, as in {@link #contentsChanged}.
     *
     * @param extended directories with new names, to which sessions may {@link #subscribe subscribe}
     */
    public CompletableFuture<Void> namesChanged(
            Collection<Long> inodes, Collection<ChangedEntry> entries, Collection<Long> extended, long originator) {
        return notifyOthers(
                originator, !entries.isEmpty(), subscriber -> subscriber.changed(inodes, entries, extended));
    }

    /**
     * The mode, owner, flags or extended attributes of an inode changed. Completes when no mount except the originator uses the earlier
     * ones, as in {@link #contentsChanged}.
     *
     * @param directory the inode's parent, or 0 if it has none
     */
    public CompletableFuture<Void> permissionsChanged(long inode, long directory, long originator) {
        return notifyOthers(
                originator, /* awaited= */ true, subscriber -> subscriber.permissionsChanged(inode, directory));
    }

    /**
     * These inodes were read for a session that caches them. Each later change of their permissions waits for it. To be called after
     * reading; the reply must wait for the result, which is complete unless such a change has just happened.
     */
    public CompletableFuture<Void> sending(long session, Collection<Long> inodes) {
        List<Acknowledgement> awaited = new ArrayList<>();
        for (InvalidationSubscriber subscriber : subscribers) {
            if (session != 0 && subscriber.session() == session) {
                CompletableFuture<Void> one = subscriber.sending(inodes);
                if (!one.isDone()) {
                    awaited.add(new Acknowledgement(session, one));
                }
            }
        }
        return Acknowledgement.all(awaited);
    }

    /** The session is about to return these leases, and keeps what they covered in its cache. */
    public void leasesReturned(long session, Collection<Long> leases) {
        for (InvalidationSubscriber subscriber : subscribers) {
            if (session != 0 && subscriber.session() == session) {
                leases.forEach(subscriber::leaseReturned);
            }
        }
    }

    /**
     * A mount has got the lease of a directory, which covers these inodes. Completes when no other mount serves them, or names of the
     * directory, from its cache.
     */
    public CompletableFuture<Void> directoryLeased(long directory, Collection<Long> inodes, long holder) {
        return notifyOthers(holder, /* awaited= */ true, subscriber -> subscriber.directoryLeased(directory, inodes));
    }

    /** Anything that this session has cached may be stale. */
    public void invalidateAll(long session) {
        subscribers.stream()
                .filter(subscriber -> subscriber.session() == session)
                .forEach(InvalidationSubscriber::everythingChanged);
    }

    /**
     * The session is about to read names of these directories. Each later change of a name there waits for it. To be called
     * before reading.
     */
    public void subscribeToNames(long session, Collection<Long> directories) {
        if (session == 0) {
            return;
        }
        for (InvalidationSubscriber subscriber : subscribers) {
            if (subscriber.session() == session) {
                directories.forEach(subscriber::subscribeToNames);
            }
        }
    }

    /**
     * The session is about to read these files, or the names of these directories, and subscribes to the next change. To be
     * called before reading.
     */
    public void subscribe(long session, Collection<Long> inodes) {
        if (session == 0) {
            return;
        }
        for (InvalidationSubscriber subscriber : subscribers) {
            if (subscriber.session() == session) {
                inodes.forEach(subscriber::subscribe);
            }
        }
    }

    /**
     * Files changed. Completes when no mount except the originator serves an older version from its cache: often at once, and
     * always within {@link CacheLeaseTimes#LEASE_AT_LEADER}.
     */
    public CompletableFuture<Void> contentsChanged(Collection<Long> inodes, long originator) {
        return notifyOthers(
                originator, !inodes.isEmpty(), subscriber -> subscriber.changed(List.of(), List.of(), inodes));
    }

    /** @param awaited whether to wait for the mounts of an earlier leader, which may have cached the changed data */
    private CompletableFuture<Void> notifyOthers(
            long originator, boolean awaited, Function<InvalidationSubscriber, CompletableFuture<Void>> change) {
        List<Acknowledgement> awaitedMounts = new ArrayList<>();
        for (InvalidationSubscriber subscriber : subscribers) {
            if (subscriber.session() != originator) {
                CompletableFuture<Void> one = change.apply(subscriber);
                if (!one.isDone()) {
                    awaitedMounts.add(new Acknowledgement(subscriber.session(), one));
                }
            }
        }
        long grace = graceEndsNanos - nanoTime.getAsLong();
        if (grace > 0 && awaited) {
            awaitedMounts.add(new Acknowledgement(
                    Acknowledgement.OF_ANY,
                    new CompletableFuture<Void>().completeOnTimeout(null, grace, TimeUnit.NANOSECONDS)));
        }
        return Acknowledgement.all(awaitedMounts);
    }

    /**
     * The acknowledgement of a mount that may have cached changed data.
     *
     * @param session {@link #OF_ANY}: the leases of all mounts that an earlier leader knew
     */
    private record Acknowledgement(long session, CompletableFuture<Void> done) {
        static final long OF_ANY = 0;

        /** Completes when all acknowledgements have arrived, and records that the current request waits for them. */
        static CompletableFuture<Void> all(List<Acknowledgement> awaited) {
            if (awaited.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            ServedRequest.waitFor(new Answers(awaited));
            return CompletableFuture.allOf(
                    awaited.stream().map(Acknowledgement::done).toArray(CompletableFuture[]::new));
        }

        private record Answers(List<Acknowledgement> awaited) implements RequestWait {
            @Override
            public String describe() {
                return awaited.stream().allMatch(one -> one.done().isDone())
                        ? ""
                        : "mounts that may have it in their caches";
            }

            @Override
            public Collection<Long> sessions() {
                return awaited.stream()
                        .filter(one -> !one.done().isDone() && one.session() != OF_ANY)
                        .map(Acknowledgement::session)
                        .toList();
            }
        }
    }
}
