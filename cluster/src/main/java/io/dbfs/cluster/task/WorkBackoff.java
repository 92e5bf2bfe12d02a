package io.dbfs.cluster.task;

import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.common.config.BackgroundTimer;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Exponential backoff for failed background work, from seconds to minutes. Kept in the leader's memory for each piece of work; a
 * new leader starts over. Thread-safe.
 */
public final class WorkBackoff {
    public static final Duration FIRST = Duration.ofSeconds(5);
    static final Duration MAX = BackgroundTimer.WORK_RETRY.duration();
    /** Maximum number of entries; beyond it the oldest is evicted, and its work may be retried at once. */
    static final int ENTRIES_MAX = 100_000;

    private static final int DOUBLINGS_MAX = 10;

    private final LongSupplier nanoClock;
    private final Map<Work, Failed> failed = new LinkedHashMap<>();

    /** Kind of background work. */
    enum Kind {
        /** Copying a chunk, or replacing a damaged replica. */
        COPY,
        /** Verifying a node's replica of a chunk. */
        VERIFY,
        /** Rewriting a file. */
        COMPACT
    }

    /**
     * A piece of work.
     *
     * @param id of the chunk or inode
     * @param node the only node that can do it; 0: any
     */
    record Work(Kind kind, long id, int node) {
        static Work copy(ChunkId chunk) {
            return new Work(Kind.COPY, chunk.value(), 0);
        }

        static Work verify(ChunkId chunk, int node) {
            return new Work(Kind.VERIFY, chunk.value(), node);
        }

        static Work compact(InodeId inode) {
            return new Work(Kind.COMPACT, inode.value(), 0);
        }
    }

    private record Failed(int times, long dueNanos) {}

    /** {@code nanoClock}: monotonic clock, in nanoseconds. */
    public WorkBackoff(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Whether the work may be assigned now. */
    synchronized boolean isDue(Work work) {
        Failed last = failed.get(work);
        return last == null || last.dueNanos - nanoClock.getAsLong() <= 0;
    }

    /** Number of consecutive failures, if still recorded. */
    synchronized int failures(Work work) {
        Failed last = failed.get(work);
        return last == null ? 0 : last.times;
    }

    /** Records a failure; returns the number of consecutive ones. */
    synchronized int failed(Work work) {
        Failed last = failed.remove(work);
        int times = last == null ? 1 : last.times + 1;
        long delay = FIRST.toNanos() << Math.min(times - 1, DOUBLINGS_MAX);
        failed.put(work, new Failed(times, nanoClock.getAsLong() + Math.min(delay, MAX.toNanos())));
        if (failed.size() > ENTRIES_MAX) {
            var eldest = failed.keySet().iterator();
            eldest.next();
            eldest.remove();
        }
        return times;
    }

    /** Records a success; returns the number of failures before it. */
    synchronized int succeeded(Work work) {
        Failed last = failed.remove(work);
        return last == null ? 0 : last.times;
    }

    /** Ends all backoffs, because a returned node may have the missing replicas. */
    synchronized void retryAll() {
        long now = nanoClock.getAsLong();
        Map<Work, Failed> due = new HashMap<>();
        failed.forEach((work, last) -> due.put(work, new Failed(last.times, now)));
        failed.putAll(due);
    }

    public synchronized void clear() {
        failed.clear();
    }
}
