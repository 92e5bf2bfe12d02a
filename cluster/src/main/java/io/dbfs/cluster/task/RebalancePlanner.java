package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.FillLevels;
import io.dbfs.common.ChunkId;
import io.dbfs.common.config.BackgroundTimer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Chooses chunks of the fullest nodes for emptier ones to copy, until all are about equally full. The copy on the full node is dropped
 * once there is one more than needed. Guarded by its owner's lock.
 */
final class RebalancePlanner {
    /** Rebalancing starts when the usage of the fullest and the emptiest node differs by more than this share. */
    static final double BEGIN_DIFFERENCE = 0.1;
    /** Rebalancing stops when the usage differs by less than this share. */
    static final double END_DIFFERENCE = 0.05;

    /** Chunks considered for one request. */
    private static final int SCAN_MAX = 1024;
    /** If none of a node's chunks can move to another node, they are not scanned again for this long. */
    private static final long REST_NANOS =
            BackgroundTimer.REBALANCE_PAUSE.duration().toNanos();

    private static final long BALANCED_NANOS = Duration.ofMillis(500).toNanos();

    private final LongSupplier nanoClock;
    /** Bounded by the pairs of nodes. */
    private final Map<Route, Scan> scans = new HashMap<>();

    private boolean active;
    private long balancedUntilNanos;

    private record Route(int from, int to) {}

    /** Progress through the chunks of a route's first node. */
    private static final class Scan {
        private long after;
        private boolean found;
        private boolean resting;
        private long restUntilNanos;
    }

    RebalancePlanner(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        balancedUntilNanos = nanoClock.getAsLong();
    }

    /** Whether there may be chunks to move. The levels of balanced nodes are not computed again for a moment. */
    boolean isDue(Supplier<FillLevels> levels) {
        long now = nanoClock.getAsLong();
        if (now - balancedUntilNanos < 0) {
            return active;
        }
        if (active || levels.get().spread() > BEGIN_DIFFERENCE) {
            return true;
        }
        balancedUntilNanos = now + BALANCED_NANOS;
        return false;
    }

    /**
     * Offers chunks for a node to copy, until it has taken {@code limit}.
     *
     * @param take gets a chunk and the node that it is to leave; returns whether the copy was assigned
     */
    void plan(ContentsView view, FillLevels levels, int node, int limit, BiPredicate<ChunkId, Integer> take) {
        active = levels.spread() > (active ? END_DIFFERENCE : BEGIN_DIFFERENCE);
        if (!active || limit <= 0 || isRepairDue(view)) {
            return;
        }
        int[] wanted = {limit};
        int[] left = {SCAN_MAX};
        for (int from : levels.fullerThan(node, END_DIFFERENCE)) {
            Scan scan = scans.computeIfAbsent(new Route(from, node), unseen -> new Scan());
            if (wanted[0] == 0 || left[0] == 0 || isResting(scan)) {
                continue;
            }
            view.chunksOn(from, scan.after, chunk -> {
                scan.after = chunk.value();
                if (take.test(chunk, from)) {
                    scan.found = true;
                    wanted[0]--;
                }
                return --left[0] > 0 && wanted[0] > 0;
            });
            if (wanted[0] > 0 && left[0] > 0) {
                restart(scan);
            }
        }
    }

    /** Whether fuller nodes hand chunks over to a node, at the latest when moves begin. */
    static boolean hasMovesTo(FillLevels levels, int node) {
        return !levels.fullerThan(node, END_DIFFERENCE).isEmpty();
    }

    /** Whether chunks are being moved, or will be once all repairs are done. */
    boolean isActive() {
        return active;
    }

    /** Chunks that wait for a dead node to return cannot be repaired now. */
    static boolean isRepairDue(ContentsView view) {
        return view.cluster().getChunksBelowCopies() > view.cluster().getChunksLost();
    }

    private boolean isResting(Scan scan) {
        scan.resting = scan.resting && scan.restUntilNanos - nanoClock.getAsLong() > 0;
        return scan.resting;
    }

    private void restart(Scan scan) {
        scan.resting = !scan.found;
        scan.restUntilNanos = nanoClock.getAsLong() + REST_NANOS;
        scan.after = 0;
        scan.found = false;
    }

    void clear() {
        scans.clear();
        active = false;
    }
}
