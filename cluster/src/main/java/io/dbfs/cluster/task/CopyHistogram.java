package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.EncodedChunks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/** Counts a cluster's chunks by their number of copies. An encoded chunk counts like a replicated one that survives as many disks. */
public final class CopyHistogram {
    /** Bounds the work for each report of the leader. */
    private static final int SCAN_MAX = 10_000;

    private CopyHistogram() {}

    /**
     * The number of chunks with no copy, one copy, and so on up to the cluster's replicas; empty if there are too many to count. Only
     * chunks that lack two or more copies are scanned: the rest follows from counters.
     *
     * @param lost from {@link LostChunks#count}; chunks that are only on draining nodes count as having one copy
     */
    public static List<Long> of(ContentsView view, long lost) {
        List<Long> counts = new ArrayList<>(onActiveNodes(view));
        if (!counts.isEmpty()) {
            counts.set(1, counts.get(1) + counts.get(0) - lost);
            counts.set(0, lost);
        }
        return counts;
    }

    private static List<Long> onActiveNodes(ContentsView view) {
        ContentsRecord cluster = view.cluster();
        if (ReplicaCounts.fewest(cluster) != ReplicaCounts.most(cluster)
                || cluster.getChunksGrowing() > 0
                || cluster.getEncodedCount() > 0) {
            return ofMixed(view, cluster);
        }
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

    /** Counts every chunk under its target, and then moves those that have not reached it. */
    private static List<Long> ofMixed(ContentsView view, ContentsRecord cluster) {
        if (cluster.getChunksBelowCopies() + cluster.getChunksGrowing() > SCAN_MAX) {
            return List.of();
        }
        long[] counts = new long
                [cluster.getEncodedList().stream()
                                .mapToInt(group -> group.getState().getFatalDisks())
                                .reduce(ReplicaCounts.most(cluster), Math::max)
                        + 1];
        ReplicaCounts.chunksByTarget(cluster).forEach((target, chunks) -> counts[target] = chunks);
        for (EncodedChunks group : cluster.getEncodedList()) {
            counts[group.getState().getTargetReplicas()] -= group.getChunks();
            counts[group.getState().getFatalDisks()] += group.getChunks();
        }
        Predicate<ChunkId> move = chunk -> {
            ChunkRecord record = view.chunk(chunk).orElseThrow();
            if (record.getStripesCount() > 0) {
                return true;
            }
            counts[ReplicaCounts.target(cluster, record)]--;
            counts[record.getGrowing() ? ReplicaCounts.owed(cluster, record) : record.getWaitsAt() - 1]++;
            return true;
        };
        view.belowCopies(move);
        view.growing(0, move);
        return Arrays.stream(counts).boxed().toList();
    }

    private static long scan(ContentsView view, int copies) {
        long[] count = {0};
        view.belowCopies(copies, 0, chunk -> ++count[0] <= SCAN_MAX);
        return count[0];
    }
}
