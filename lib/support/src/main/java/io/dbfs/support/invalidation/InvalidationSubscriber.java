package io.dbfs.support.invalidation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.dbfs.proto.ChangedEntry;
import io.dbfs.proto.WatchReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One mount's subscription to a group's changes: its pending invalidations and its interests. Changes that arrive faster than the
 * mount takes them are merged; too many become "everything", which bounds the memory. Thread-safe.
 */
final class InvalidationSubscriber {
    /** Pending changes; beyond this the whole cache is invalidated. */
    static final int CHANGES_MAX = 8_192;
    /** Subscribed files and directories, as many as a mount caches; of each kind. */
    static final int SUBSCRIPTIONS_MAX = 65_536;

    /** Subscriptions are evicted in batches, because the mount has to acknowledge each message. */
    static final int EVICTION_BATCH = 1_024;

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    private final long session;
    private final Consumer<WatchReply> stream;
    private final BooleanSupplier ready;
    private final LongSupplier nanoTime;
    private final boolean limited;
    private final Executor later;

    @GuardedBy("this")
    private final Set<Long> subscriptions = new LinkedHashSet<>();

    @GuardedBy("this")
    private final NameSubscriptions names = new NameSubscriptions();

    @GuardedBy("this")
    private final InodeSubscriptions cached;

    /** Completes when the reply of this number is acknowledged, or when its lease has expired. */
    @GuardedBy("this")
    private final NavigableMap<Long, CompletableFuture<Void>> awaitedReplies = new TreeMap<>();

    @GuardedBy("this")
    private final Set<Long> inodes = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Set<ChangedEntry> entries = new LinkedHashSet<>();

    /** Inodes that a change of permissions waits for. Also sent with "everything", which does not reach the kernel's attributes. */
    @GuardedBy("this")
    private final Set<Long> permissions = new LinkedHashSet<>();

    /** Directories whose names the mount has to drop. */
    @GuardedBy("this")
    private final Set<Long> directories = new LinkedHashSet<>();

    @GuardedBy("this")
    private final Map<Long, Unacknowledged> unacknowledged = new HashMap<>();

    /** The first message invalidates everything. */
    @GuardedBy("this")
    private boolean everything = true;

    /** This process has been the leader since the mount subscribed: updates can be sent. */
    @GuardedBy("this")
    private boolean active;

    @GuardedBy("this")
    private boolean ended;

    /** {@link #later} will flush. */
    @GuardedBy("this")
    private boolean scheduled;

    @GuardedBy("this")
    private long number;

    @GuardedBy("this")
    private long ping;

    @GuardedBy("this")
    private long answeredAtNanos;

    private record Unacknowledged(long number, CompletableFuture<Void> done) {}

    /**
     * @param stream receives replies, one at a time
     * @param ready whether {@code stream} accepts more without queueing
     * @param limited whether the mount may only learn names of directories that it has read
     * @param later runs a task in some milliseconds, which sends a batch of invalidations that no operation waits for
     */
    InvalidationSubscriber(
            long session,
            Consumer<WatchReply> stream,
            BooleanSupplier ready,
            LongSupplier nanoTime,
            boolean limited,
            Executor later) {
        this.session = session;
        this.stream = stream;
        this.ready = ready;
        this.nanoTime = nanoTime;
        this.limited = limited;
        this.later = later;
        this.cached = new InodeSubscriptions(nanoTime);
        this.answeredAtNanos = nanoTime.getAsLong() - CacheLeaseTimes.LEASE_AT_LEADER.toNanos();
    }

    long session() {
        return session;
    }

    /** From now on, a change of permissions waits for the mount only if the inode was {@link #sending sent} to it. */
    synchronized void reportsCachedInodes() {
        cached.declareComplete();
    }

    /** This process has confirmed its leadership after it received this ping. */
    synchronized void answer(long received) {
        active = true;
        ping = Math.max(ping, received);
        flush();
    }

    /** The mount has processed all replies up to this number. */
    void acknowledged(long upTo) {
        // The changes that have waited continue in this thread, and take the locks of other subscribers.
        takeAcknowledged(upTo).forEach(change -> change.complete(null));
    }

    private synchronized List<CompletableFuture<Void>> takeAcknowledged(long upTo) {
        names.acknowledged(upTo);
        cached.acknowledged(upTo);
        Map<Long, CompletableFuture<Void>> replies = awaitedReplies.headMap(upTo, true);
        List<CompletableFuture<Void>> complete = new ArrayList<>(replies.values());
        replies.clear();
        unacknowledged.values().removeIf(change -> {
            boolean taken = change.number() <= upTo;
            if (taken) {
                complete.add(change.done());
            }
            return taken;
        });
        return complete;
    }

    /**
     * Reports changes. Completes when the mount no longer serves older versions of the awaited ones: at once if it has not
     * subscribed to them, otherwise when it has acknowledged the change or its lease has expired.
     *
     * @param changedInodes always sent
     * @param awaited sent if the mount has subscribed to them
     */
    synchronized CompletableFuture<Void> changed(
            Collection<Long> changedInodes, Collection<ChangedEntry> changedEntries, Collection<Long> awaited) {
        followMoves(changedInodes, changedEntries);
        if (ended) {
            boolean isSubscribed = cachesAny(changedEntries)
                    || !Collections.disjoint(awaited, subscriptions)
                    || !Collections.disjoint(awaited, unacknowledged.keySet());
            return isSubscribed ? leaseRunsOut() : DONE;
        }
        note(changedInodes, changedEntries);
        CompletableFuture<Void> done = cachesAny(changedEntries) ? nextReplyIsTaken() : DONE;
        for (long inode : awaited) {
            if (subscriptions.remove(inode)) {
                note(List.of(inode), List.of());
                unacknowledged.put(inode, new Unacknowledged(number + 1, leaseRunsOut()));
            }
            Unacknowledged change = unacknowledged.get(inode);
            if (change != null) {
                done = done.isDone() ? change.done() : CompletableFuture.allOf(done, change.done());
            }
        }
        limit();
        if (!done.isDone() || changedEntries.isEmpty()) {
            flush();
        } else if (hasChanges() && !scheduled) {
            scheduled = true;
            later.execute(this::flush);
        }
        return done;
    }

    /** An inode that is subscribed only through its directory stays subscribed when it leaves that directory. */
    @GuardedBy("this")
    private void followMoves(Collection<Long> changedInodes, Collection<ChangedEntry> changedEntries) {
        for (ChangedEntry entry : changedEntries) {
            if (cached.containsEntriesOf(entry.getParent())) {
                changedInodes.forEach(cached::add);
                limit();
            }
        }
    }

    /** Any name of the directory and these inodes may change without notice. Completes when the mount has dropped them. */
    synchronized CompletableFuture<Void> directoryLeased(long directory, Collection<Long> covered) {
        boolean cachesNames = names.mayCacheOthers() || names.contains(directory);
        if (cachesNames && !everything && !ended) {
            directories.add(directory);
        }
        return invalidatePermissions(covered, directory, cachesNames);
    }

    /** The permissions of an inode of this directory have changed. Completes when the mount no longer uses the earlier ones. */
    synchronized CompletableFuture<Void> permissionsChanged(long inode, long directory) {
        return invalidatePermissions(List.of(inode), directory, /* awaited= */ false);
    }

    @GuardedBy("this")
    private CompletableFuture<Void> invalidatePermissions(Collection<Long> changed, long directory, boolean awaited) {
        boolean hasLease = leaseNanosLeft() > 0;
        boolean caches = awaited;
        for (long inode : changed) {
            if (cached.mayCache(inode, directory)) {
                caches = true;
                if (!ended) {
                    permissions.add(inode);
                }
            } else if (hasLease) {
                cached.changedWithoutWaiting(inode, number + 1);
            }
        }
        if (!ended) {
            note(changed, List.of());
        }
        CompletableFuture<Void> done = caches ? nextReplyIsTaken() : DONE;
        limit();
        flush();
        return done;
    }

    /**
     * Subscribes to the permissions of inodes that were read for the mount. Completes when they may be sent. A change between the read
     * and this call has not waited for the mount, so its invalidation has to arrive first.
     */
    synchronized CompletableFuture<Void> sending(Collection<Long> read) {
        long awaited = 0;
        for (long inode : read) {
            cached.add(inode);
            awaited = Math.max(awaited, cached.unawaitedReply(inode));
        }
        limit();
        return awaited == 0 ? DONE : replyIsTaken(awaited);
    }

    /** The mount returns a lease. It caches names and inodes under it that it has never requested from this process. */
    synchronized void leaseReturned(long lease) {
        subscribeToNames(lease);
        cached.addWithEntries(lease);
        limit();
    }

    @GuardedBy("this")
    private boolean cachesAny(Collection<ChangedEntry> changed) {
        for (ChangedEntry name : changed) {
            if (names.mayCacheOthers() || names.contains(name.getParent())) {
                return true;
            }
        }
        return false;
    }

    /** A limited mount may not learn names of other directories, even if it may cache some. */
    @GuardedBy("this")
    private boolean mayLearn(ChangedEntry name) {
        return names.contains(name.getParent()) || (names.mayCacheOthers() && !limited);
    }

    @GuardedBy("this")
    private CompletableFuture<Void> nextReplyIsTaken() {
        return replyIsTaken(number + 1);
    }

    @GuardedBy("this")
    private CompletableFuture<Void> replyIsTaken(long reply) {
        CompletableFuture<Void> done = leaseRunsOut();
        if (done.isDone()) {
            return done;
        }
        // Replies whose lease has expired are no longer awaited.
        awaitedReplies.values().removeIf(CompletableFuture::isDone);
        return awaitedReplies.computeIfAbsent(reply, ignored -> done);
    }

    /**
     * The mount caches names of this directory from now on, until {@link #unsubscribeFromNames}. Also after the stream has ended, as in
     * {@link #subscribe}.
     */
    synchronized void subscribeToNames(long directory) {
        if (names.isFullFor(directory)) {
            names.clear(number + 1);
            everythingChanged();
        }
        names.add(directory);
    }

    /** The mount has no use for the names of these directories. It is asked to drop them, since it may just be reading some. */
    synchronized void unsubscribeFromNames(Collection<Long> unused) {
        if (unused.isEmpty()) {
            return;
        }
        for (long directory : unused) {
            if (names.remove(directory, number + 1) && !everything) {
                directories.add(directory);
            }
        }
        limit();
        flush();
    }

    /** The whole cache may be stale. */
    synchronized void everythingChanged() {
        everything = true;
        clearChanges();
        flush();
    }

    /**
     * Subscribes to the next change of a file, or the next new name in a directory. Also after the stream has ended: the mount
     * may not have noticed yet, and may cache a reply for the rest of its lease.
     */
    synchronized void subscribe(long inode) {
        if (!subscriptions.remove(inode) && subscriptions.size() >= SUBSCRIPTIONS_MAX && !ended) {
            // They are evicted as if they had changed: the mount reads them again if needed.
            List<Long> oldest = subscriptions.stream().limit(EVICTION_BATCH).toList();
            oldest.forEach(subscriptions::remove);
            note(oldest, List.of());
            limit();
            flush();
        }
        subscriptions.add(inode);
    }

    /** The stream has ended; the mount's cache stays valid for the rest of its lease. */
    synchronized void end() {
        ended = true;
        permissions.clear();
        clearChanges();
    }

    @GuardedBy("this")
    private void clearChanges() {
        inodes.clear();
        entries.clear();
        directories.clear();
    }

    /** Whether the stream has ended and the mount's lease has expired. */
    synchronized boolean isExpired() {
        return ended && leaseNanosLeft() <= 0;
    }

    /** Sends pending invalidations while the stream accepts them. */
    synchronized void flush() {
        scheduled = false;
        boolean hasChanges = hasChanges();
        if (ended || !active || !(hasChanges || ping != 0) || !ready.getAsBoolean()) {
            return;
        }
        WatchReply.Builder reply = WatchReply.newBuilder().setPing(ping);
        if (ping != 0) {
            answeredAtNanos = nanoTime.getAsLong();
            ping = 0;
        }
        if (hasChanges) {
            reply.setNumber(++number).setEverything(everything).addAllPermissions(permissions);
            permissions.clear();
            if (!everything) {
                reply.addAllInodes(inodes).addAllEntries(entries).addAllDirectories(directories);
            }
            everything = false;
            clearChanges();
        }
        stream.accept(reply.build());
    }

    @GuardedBy("this")
    private boolean hasChanges() {
        return everything || !inodes.isEmpty() || !entries.isEmpty() || !directories.isEmpty();
    }

    @GuardedBy("this")
    private void note(Collection<Long> changedInodes, Collection<ChangedEntry> changedEntries) {
        if (!everything) {
            inodes.addAll(changedInodes);
            for (ChangedEntry entry : changedEntries) {
                if (mayLearn(entry)) {
                    entries.add(entry);
                }
            }
        }
    }

    @GuardedBy("this")
    private void limit() {
        if (permissions.size() > SUBSCRIPTIONS_MAX) {
            permissions.clear();
        }
        if (cached.isFull()) {
            cached.clear();
            everythingChanged();
        } else if (inodes.size() + entries.size() + directories.size() > CHANGES_MAX) {
            everythingChanged();
        }
    }

    @GuardedBy("this")
    private CompletableFuture<Void> leaseRunsOut() {
        long left = leaseNanosLeft();
        return left <= 0 ? DONE : new CompletableFuture<Void>().completeOnTimeout(null, left, TimeUnit.NANOSECONDS);
    }

    @GuardedBy("this")
    private long leaseNanosLeft() {
        return CacheLeaseTimes.LEASE_AT_LEADER.toNanos() - (nanoTime.getAsLong() - answeredAtNanos);
    }
}
