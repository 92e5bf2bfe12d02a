package io.dbfs.rpc.request;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The statistics that a mount sends when it renews its session.
 *
 * @param slow the operations that have been waiting for a long time
 * @param recent the operations since the previous report
 * @param profile the slowest operations, while profiling is active
 */
public record OperationsReport(List<SlowWait> slow, RecentOperations recent, Optional<ProfileResult> profile) {
    /** The report of a mount that has had no operations yet. */
    public static final OperationsReport NONE =
            new OperationsReport(List.of(), new RecentOperations(Duration.ZERO, 0, 0, 0, List.of()), Optional.empty());

    public OperationsReport {
        slow = List.copyOf(slow);
    }

    /**
     * The slowest operations of a mount during profiling.
     *
     * @param id identifies the profiling request
     * @param complete whether its time is over
     * @param slowest the slowest first
     */
    public record ProfileResult(long id, boolean complete, List<MeasuredOperation> slowest) {
        public ProfileResult {
            slowest = List.copyOf(slowest);
        }

        /**
         * An operation that has ended.
         *
         * @param operation such as "write"
         * @param waitedFor what it waited for longest, such as "node 10.0.0.2:7500"; empty if for no other process
         * @param waited for how long it did
         */
        public record MeasuredOperation(
                String operation, long inode, Duration duration, String waitedFor, Duration waited) {}
    }
}
