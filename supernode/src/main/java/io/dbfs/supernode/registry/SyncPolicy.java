package io.dbfs.supernode.registry;

import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.MirrorLag;
import io.dbfs.proto.MirrorSync;
import io.dbfs.proto.NodeReport;

/**
 * Decides when clients wait for the mirror. They start when it has caught up, and stop when it lags. The supernode
 * records the latter before any change is acknowledged without a copy.
 */
final class SyncPolicy {
    /** Under constant writes some file is always being copied, so clients begin to wait at this lag. */
    private static final long CAUGHT_UP_MILLIS = 2000;

    /** Clients never wait this long, so a working mirror with such a lag has lost changes that it had confirmed. */
    private static final long BEHIND_MILLIS = 30_000;

    private SyncPolicy() {}

    /** The state after a report of the leader of one of the two clusters. */
    static MirrorSync next(ClusterPair pair, NodeReport report) {
        if (!pair.getSync() || pair.getDetached()) {
            return MirrorSync.OUT_OF_SYNC;
        }
        MirrorSync state = pair.getSyncState();
        boolean isCurrent = report.getDutyEpoch() == pair.getEpoch();
        if (Pairs.serves(pair, report.getCluster())) {
            // During a failover, waiting clients repeat their requests at the mirror instead.
            boolean failsOver = pair.getStopping() && !pair.getPlanned();
            return isCurrent && !failsOver ? ofServer(state, report) : state;
        }
        if (!isCurrent) {
            return MirrorSync.OUT_OF_SYNC;
        }
        return report.hasLag() ? ofMirror(pair, report.getLag()) : state;
    }

    private static MirrorSync ofServer(MirrorSync state, NodeReport report) {
        if (report.getCopiesLate()) {
            return MirrorSync.OUT_OF_SYNC;
        }
        return state == MirrorSync.SYNC_BEGINS && report.getAwaitsCopies() ? MirrorSync.SYNC_AWAITED : state;
    }

    private static MirrorSync ofMirror(ClusterPair pair, MirrorLag lag) {
        MirrorSync state = pair.getSyncState();
        boolean works = lag.getTrouble().isEmpty();
        if (lag.getCompares() || (works && lag.getMillis() > BEHIND_MILLIS)) {
            return MirrorSync.OUT_OF_SYNC;
        }
        if (state == MirrorSync.OUT_OF_SYNC && works && lag.getMillis() <= CAUGHT_UP_MILLIS) {
            return MirrorSync.SYNC_BEGINS;
        }
        return state == MirrorSync.SYNC_AWAITED && Pairs.isComplete(pair, lag) ? MirrorSync.IN_SYNC : state;
    }
}
