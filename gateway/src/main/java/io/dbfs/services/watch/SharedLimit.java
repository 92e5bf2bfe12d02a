package io.dbfs.services.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;

/**
 * Limits the sum of the entries that all watches keep in one kind of cache. A cache may use what the others leave, and
 * must shrink to an equal share when the sum exceeds the limit. Thread-safe.
 */
final class SharedLimit {
    private final long entriesMax;
    private final int entriesPerCacheMax;

    @GuardedBy("this")
    private long entries;

    /** The number of caches that are not empty. */
    @GuardedBy("this")
    private int caches;

    SharedLimit(long entriesMax, int entriesPerCacheMax) {
        this.entriesMax = entriesMax;
        this.entriesPerCacheMax = entriesPerCacheMax;
    }

    Share newShare() {
        return new Share();
    }

    private synchronized boolean resize(int before, int after) {
        entries += after - before;
        caches += Integer.signum(after) - Integer.signum(before);
        return after > entriesPerCacheMax || (entries > entriesMax && (long) after * caches > entriesMax);
    }

    /** The part of one cache. Not thread-safe. */
    final class Share implements AutoCloseable {
        private int size;

        /** Records the size of the cache, and returns whether it must drop entries and ask again. */
        boolean isExceededBy(int newSize) {
            int before = size;
            size = newSize;
            return resize(before, newSize);
        }

        @Override
        public void close() {
            isExceededBy(0);
        }
    }
}
