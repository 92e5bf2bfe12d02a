package io.dbfs.machine.memory;

import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The indexes of open views, with the number of views at each. Thread-safe. */
final class OpenViews {
    private final TreeMap<Long, Integer> viewsByIndex = new TreeMap<>();

    /** Opens a view of the newest index, which is read under the lock so that no commit drops its versions in between. */
    synchronized long open(LongSupplier newest) {
        long index = newest.getAsLong();
        viewsByIndex.merge(index, 1, Integer::sum);
        return index;
    }

    synchronized void close(long index) {
        viewsByIndex.computeIfPresent(index, (same, views) -> views == 1 ? null : views - 1);
    }

    /** The oldest index that a view sees; {@code newest} if there is none. */
    synchronized long horizon(long newest) {
        return viewsByIndex.isEmpty() ? newest : Math.min(newest, viewsByIndex.firstKey());
    }
}
