package io.dbfs.rpc.request;

import java.time.Duration;
import java.util.List;

/**
 * The slowest operations of a mount while it was asked for them.
 *
 * @param id of the order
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
