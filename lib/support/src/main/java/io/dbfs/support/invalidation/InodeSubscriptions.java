package io.dbfs.support.invalidation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The inodes whose permissions one mount may cache: all that were sent to it since its last full invalidation. They are
 * kept as a sparse bitmap, because a mount mostly uses neighboring IDs. Not thread-safe.
 */
final class InodeSubscriptions {
    private static final int WORD_SHIFT = 6;

    /** A mount that has not applied an invalidation loses its lease, and its kernel's attributes expire after that. */
    private static final long DROPPING_NANOS =
            CacheLeaseTimes.LEASE_AT_LEADER.plus(CacheLeaseTimes.KERNEL_LEASE).toNanos();

    private final LongSupplier nanoTime;

    /** The negated ID of a directory stands for all inodes in it. */
    private final Map<Long, Long> words = new HashMap<>();

    /** Inodes whose change has not waited for the mount, with the number of the reply that invalidates them. */
    private final Map<Long, Long> unawaited = new HashMap<>();

    /** Until this time, the mount may cache inodes that {@link #clear} has removed. */
    private long droppedAtNanos;

    private boolean complete;

    InodeSubscriptions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.droppedAtNanos = nanoTime.getAsLong();
    }

    /** The mount names its session whenever it requests inodes. Without this call, it may cache any inode. */
    void declareComplete() {
        complete = true;
    }

    void add(long inode) {
        words.merge(inode >> WORD_SHIFT, 1L << inode, (before, bit) -> before | bit);
    }

    /** Adds a directory and all inodes in it, without listing them. */
    void addWithEntries(long directory) {
        add(directory);
        add(-directory);
    }

    boolean containsEntriesOf(long directory) {
        return has(-directory);
    }

    /** Whether the mount may cache an inode of this directory. */
    boolean mayCache(long inode, long directory) {
        return !complete || has(inode) || containsEntriesOf(directory) || nanoTime.getAsLong() - droppedAtNanos < 0;
    }

    private boolean has(long key) {
        return (words.getOrDefault(key >> WORD_SHIFT, 0L) & (1L << key)) != 0;
    }

    /** Records a change that does not wait for the reply with this number. */
    void changedWithoutWaiting(long inode, long number) {
        unawaited.put(inode, number);
    }

    /** The number of the unacknowledged reply that such a change of the inode is in; 0 if there is none. */
    long unawaitedReply(long inode) {
        return unawaited.getOrDefault(inode, 0L);
    }

    /** The mount has processed all replies up to this number. */
    void acknowledged(long upTo) {
        if (!unawaited.isEmpty()) {
            unawaited.values().removeIf(number -> number <= upTo);
        }
    }

    /** Whether the limit is exceeded, so that {@link #clear} has to follow. */
    boolean isFull() {
        return Math.max(words.size(), unawaited.size()) > InvalidationSubscriber.SUBSCRIPTIONS_MAX;
    }

    /** Removes all inodes. The caller must send the mount a full invalidation. */
    void clear() {
        words.clear();
        unawaited.clear();
        droppedAtNanos = nanoTime.getAsLong() + DROPPING_NANOS;
    }
}
