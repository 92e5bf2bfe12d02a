package io.dbfs.cluster.leader.work;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.proto.ContentsRecord;
import java.util.ArrayList;
import java.util.List;

/** Counts a cluster's chunks by their number of copies. */
public final class CopyHistogram {
    /** Bounds the work for each report of the leader. */
    private static final int SCAN_MAX = 10_000;

    private CopyHistogram() {}

    /**
     * The number of chunks with no copy, one copy, and so on up to the cluster's replicas; empty if there are too many to count. Only
     * chunks that lack two or more copies are scanned: the rest follows from counters.
     */
    public static List<Long> of(ContentsView view) {
        ContentsRecord cluster = view.cluster();
        List<Long> counts = new ArrayList<>(List.of(cluster.getChunksLost()));
        long left = cluster.getChunksBelowCopies() - cluster.getChunksLost();
        for (int copies = 1; copies < cluster.getReplicas(); copies++) {
            boolean needsScan = left > 0 && copies < cluster.getReplicas() - 1;
            long count = needsScan ? scan(view, copies) : left;
            if (needsScan && count > SCAN_MAX) {
                return List.of();
            }
            counts.add(count);
            left -= count;
        }
        counts.add(cluster.getChunks() - cluster.getChunksBelowCopies());
        return List.copyOf(counts);
    }

    private static long scan(ContentsView view, int copies) {
        long[] count = {0};
        view.belowCopies(copies, 0, chunk -> ++count[0] <= SCAN_MAX);
        return count[0];
    }
}
