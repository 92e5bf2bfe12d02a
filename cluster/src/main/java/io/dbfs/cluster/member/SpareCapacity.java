package io.dbfs.cluster.member;

import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.RunningTask;
import java.util.concurrent.TimeUnit;

/**
 * Whether a node's host has capacity for background work that another host could do as well. The load that such work causes does not
 * count: a node that copies chunks would leave the next ones to others. Guarded by its owner's lock.
 */
final class SpareCapacity {
    /** The CPU or the disk counts as busy at this utilization. */
    private static final double BUSY = 0.75;
    /** Memory counts as busy if less than this share is available. */
    private static final double MEMORY_AVAILABLE_MIN = 0.1;
    /**
     * After working continuously for this long, a node is judged by its total load. If that is high, the node pauses,
     * so the next sample shows only the load of other programs.
     */
    private static final long WORKING_NANOS = TimeUnit.SECONDS.toNanos(10);

    private boolean judged;
    private boolean spare;
    private long judgedNanos;

    void onHeartbeat(HeartbeatRequest report, long nowNanos) {
        if (!judged || !works(report) || nowNanos - judgedNanos >= WORKING_NANOS) {
            judged = true;
            judgedNanos = nowNanos;
            spare = isIdle(report.getLoad());
        }
    }

    /** False before the first heartbeat. */
    boolean isLeft() {
        return spare;
    }

    /** Whether the load since the last heartbeat includes tasks from the leader. */
    private static boolean works(HeartbeatRequest report) {
        return report.getCopiedCount() > 0 || report.getRunningList().stream().anyMatch(SpareCapacity::isAssigned);
    }

    private static boolean isAssigned(RunningTask task) {
        return switch (task.getKind()) {
            case TASK_REPAIR,
                    TASK_REPLICATE,
                    TASK_SPREAD,
                    TASK_REBALANCE,
                    TASK_MIGRATE,
                    TASK_ENCODE,
                    TASK_DECODE,
                    TASK_COMPACTION -> true;
            case TASK_MIRROR, TASK_RECLASSIFY, TASK_SCRUB, TASK_UNKNOWN, UNRECOGNIZED -> false;
        };
    }

    /** Figures that the host does not know count as idle. */
    private static boolean isIdle(HostLoad load) {
        return load.getCpu() < BUSY
                && load.getDiskBusy() < BUSY
                && load.getMemoryAvailableBytes() >= load.getMemoryTotalBytes() * MEMORY_AVAILABLE_MIN;
    }
}
