package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.common.ChunkId;
import java.util.function.Predicate;

/**
 * Order in which under-replicated chunks are considered for repair: those without an intact replica first, then those with one,
 * and so on. Of the first kind each request considers only a few, because most of them wait for a node to return. Each request
 * continues where the last one stopped, so that irreparable chunks do not starve others. Guarded by its owner's lock.
 */
final class RepairScan {
    /** Chunks without an intact replica considered for one request. */
    static final int LOST_MAX = 128;
    /** Other chunks considered for one request. */
    static final int SCAN_MAX = 1024;

    private final Cursor lost = new Cursor();
    private final Cursor waiting = new Cursor();

    /** Position where a scan continues, as (replicas, id). */
    private static final class Cursor {
        private int copies;
        private long after;
    }

    /** Visits under-replicated chunks until {@code visitor} returns false. */
    void visit(ContentsView view, Predicate<ChunkId> visitor) {
        if (scan(view, lost, 0, 0, LOST_MAX, visitor)) {
            int most = Math.max(1, ReplicaCounts.most(view.cluster()) - 1);
            var _ = scan(view, waiting, 1, most, SCAN_MAX, visitor);
        }
    }

    void clear() {
        lost.after = 0;
        waiting.copies = 0;
        waiting.after = 0;
    }

    /** Scans from the cursor on; false if the visitor stopped the scan. */
    private static boolean scan(
            ContentsView view, Cursor cursor, int fewest, int most, int limit, Predicate<ChunkId> visitor) {
        int[] left = {limit};
        boolean[] wanted = {true};
        int copies = Math.max(fewest, cursor.copies);
        for (; copies <= most && wanted[0] && left[0] > 0; copies++) {
            long from = copies == cursor.copies ? cursor.after : 0;
            cursor.copies = copies;
            view.belowCopies(copies, from, chunk -> {
                cursor.after = chunk.value();
                wanted[0] = visitor.test(chunk);
                return --left[0] > 0 && wanted[0];
            });
        }
        // The scan was complete or stopped by the visitor: start with the most urgent chunks next time.
        if (left[0] > 0) {
            cursor.copies = 0;
            cursor.after = 0;
        }
        return wanted[0];
    }
}
