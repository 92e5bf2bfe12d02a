package io.dbfs.client.coherence;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.support.invalidation.CacheLeaseTimes;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

/**
 * Tracks the invalidations of one group, hashed into slots. Each cached item carries a version stamp taken <em>before</em> it was
 * requested, and is current while its slot has not changed since. So a reply that was read before a change but arrives after its
 * invalidation is never valid, and nothing has to be removed from any cache. Items that share a slot invalidate each other, which
 * costs a request but never returns stale data. Thread-safe and lock-free.
 */
public final class InvalidationTable {
    /** Number of slots; keys are smaller. */
    static final int SLOTS = 1 << 16;

    private static final int DIRECTORY_SLOTS = 1 << 12;
    private static final long LEASE_NANOS = CacheLeaseTimes.LEASE.toNanos();
    private static final long KERNEL_LEASE_NANOS = CacheLeaseTimes.KERNEL_LEASE.toNanos();
    /** Fibonacci hashing, which spreads sequential ids. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private static final long LISTING_SALT = 0x632BE59BD9B4E019L;
    private static final long NAMES_SALT = 0x8EBC6AF09C88C6E3L;

    private final LongSupplier nanoTime;
    private final AtomicLong time = new AtomicLong();
    /** The stamp of the last change of each slot. */
    private final AtomicLongArray changes = new AtomicLongArray(SLOTS);

    /** The stamp of the last time that all names of a directory became invalid, which is rare. */
    private final AtomicLongArray directories = new AtomicLongArray(DIRECTORY_SLOTS);

    private volatile long everything;
    private volatile boolean alive;
    /** When the last ping with a reply was sent. */
    private volatile long confirmedNanos;
    /** The session of the open stream; 0 while there is none. */
    private volatile long subscriber;

    /** Nothing is valid until the stream is alive. */
    public InvalidationTable(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Key of an inode's attributes. */
    public static int inodeKey(InodeId inode) {
        return slot(inode.value() * SPREAD);
    }

    /** Key of a directory's listing. */
    public static int listingKey(InodeId directory) {
        return slot((directory.value() ^ LISTING_SALT) * SPREAD);
    }

    /** Key of the fact that all names of a directory are cached. */
    static int namesKey(InodeId directory) {
        return slot((directory.value() ^ NAMES_SALT) * SPREAD);
    }

    /** Key of a name, or of its absence. */
    public static int entryKey(InodeId parent, Name name) {
        // With a linear hash, most names collide in some trees of similar directories.
        long directory = parent.value() * SPREAD;
        return slot(((directory ^ (directory >>> Integer.SIZE)) + name.hashCode()) * SPREAD);
    }

    private static int slot(long hash) {
        return (int) (hash >>> 48) & (SLOTS - 1);
    }

    /** Version stamp: take it before a request, and cache it with the reply. */
    public long stamp() {
        return time.get();
    }

    /** Whether this key was not invalidated since the stamp. */
    public boolean isCurrent(long stamp, int key) {
        return changes.get(key) <= stamp && everything <= stamp;
    }

    /** Whether this name was not invalidated since the stamp. */
    boolean isEntryCurrent(long stamp, InodeId parent, Name name) {
        return isCurrent(stamp, entryKey(parent, name)) && directories.get(directorySlot(parent)) <= stamp;
    }

    /** Whether the lease is valid, so that current items can be used. */
    public boolean isAlive() {
        return alive && nanoTime.getAsLong() - confirmedNanos < LEASE_NANOS;
    }

    /** Returns the remaining lease time in nanoseconds, or 0 if the stream is not alive. */
    public long leaseNanos() {
        return alive ? Math.max(0, LEASE_NANOS - (nanoTime.getAsLong() - confirmedNanos)) : 0;
    }

    /** How long the kernel may cache current items, in nanoseconds; 0 when the stream is not alive. */
    long kernelNanos() {
        return isAlive() ? Math.max(0, KERNEL_LEASE_NANOS - (nanoTime.getAsLong() - confirmedNanos)) : 0;
    }

    /** The session that receives invalidations; 0 for none. */
    public long subscriber() {
        return subscriber;
    }

    /** Invalidates this key. */
    public void changed(int key) {
        changes.accumulateAndGet(key, time.incrementAndGet(), Math::max);
    }

    /** Invalidates all names of this directory. */
    void namesChanged(InodeId directory) {
        directories.accumulateAndGet(directorySlot(directory), time.incrementAndGet(), Math::max);
    }

    /**
     * Invalidates this name for a change made by this mount, which knows the result.
     *
     * @param stamp taken before the change was requested
     * @return the stamp for caching the result; not current if another change came in between
     */
    public long changedHere(long stamp, InodeId parent, Name name) {
        long now = time.incrementAndGet();
        long before = changes.getAndAccumulate(entryKey(parent, name), now, Math::max);
        boolean alone = before <= stamp && everything <= stamp && directories.get(directorySlot(parent)) <= stamp;
        return alone ? now : stamp;
    }

    private static int directorySlot(InodeId directory) {
        return (int) ((directory.value() * SPREAD) >>> 48) & (DIRECTORY_SLOTS - 1);
    }

    /** Invalidates all keys. */
    public void everythingChanged() {
        everything = time.incrementAndGet();
    }

    /** The stream is open under this session. Invalidates everything cached before. */
    void opened(long session) {
        // The session is set first, so that every request with a current stamp includes it.
        subscriber = session;
        everythingChanged();
    }

    /** Extends the lease: the ping sent at {@code sentNanos} has its reply, and all invalidations before it are applied. */
    void confirmed(long sentNanos) {
        confirmedNanos = sentNanos;
        alive = true;
    }

    /** The stream is broken. */
    void broken() {
        alive = false;
        subscriber = 0;
    }
}
