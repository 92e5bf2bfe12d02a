package io.dbfs.machine;

import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Allocates ids from ranges reserved by a command, so that an allocation needs no commit. The rest of a range is never used after a
 * change of leadership. Thread-safe.
 */
public final class ReservedIds {
    private final int range;
    private final IntFunction<CompletableFuture<Long>> reserve;
    private long next;
    private long end;
    private @Nullable CompletableFuture<Long> pending;
    private int generation;

    /**
     * @param range number of ids reserved at a time
     * @param reserve reserves that many consecutive ids and returns the first
     */
    public ReservedIds(int range, IntFunction<CompletableFuture<Long>> reserve) {
        this.range = range;
        this.reserve = reserve;
    }

    /** Returns the first of {@code count} consecutive ids, at most a range; fails if the reservation does. */
    public CompletableFuture<Long> take(int count) {
        if (count < 1 || count > range) {
            throw new IllegalArgumentException("ids: " + count + " (expected: 1 to " + range + ")");
        }
        CompletableFuture<Long> more;
        synchronized (this) {
            if (end - next >= count) {
                long first = next;
                next += count;
                return CompletableFuture.completedFuture(first);
            }
            more = pending == null ? reserveMore() : pending;
        }
        return more.thenCompose(ignored -> take(count));
    }

    /** Returns the lowest ID that can still be allocated, or 0 before the first reservation. */
    public synchronized long next() {
        return next;
    }

    /** Discards the current range after a change of leadership. */
    public synchronized void reset() {
        end = next;
        pending = null;
        generation++;
    }

    private synchronized CompletableFuture<Long> reserveMore() {
        int requestGeneration = generation;
        CompletableFuture<Long> reservation =
                reserve.apply(range).whenComplete((first, failure) -> arrived(requestGeneration, first, failure));
        pending = reservation.isDone() ? null : reservation;
        return reservation;
    }

    private synchronized void arrived(int requestGeneration, @Nullable Long first, @Nullable Throwable failure) {
        if (requestGeneration != generation) {
            return;
        }
        pending = null;
        if (failure == null && first != null) {
            next = first;
            end = first + range;
        }
    }
}
