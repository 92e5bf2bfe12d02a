package io.dbfs.client.lock;

import io.dbfs.common.fs.FileSystem.Lock;
import java.util.ArrayList;
import java.util.List;

/** A superset of the byte ranges that an owner has locked in a file. Not thread-safe. */
final class HeldRanges {
    static final Lock WHOLE_FILE = new Lock(/* flock= */ false, /* exclusive= */ true, 0, Long.MAX_VALUE, 0);

    /** An owner with more ranges is taken to have locked the whole file. */
    private static final int RANGES_MAX = 16;

    private final List<Lock> ranges = new ArrayList<>(1);

    void add(Lock granted) {
        remove(granted);
        ranges.add(granted);
        if (ranges.size() > RANGES_MAX) {
            add(WHOLE_FILE);
        }
    }

    /** Removes the ranges that this one covers completely. */
    void remove(Lock released) {
        ranges.removeIf(held -> released.start() <= held.start() && held.end() <= released.end());
    }

    boolean overlaps(Lock range) {
        return ranges.stream().anyMatch(held -> held.start() <= range.end() && range.start() <= held.end());
    }
}
