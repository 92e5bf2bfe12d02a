package io.dbfs.rpc.request;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a mount reports of its operations when it renews its session.
 *
 * @param slow those that have waited for long
 * @param recent those since the previous report
 * @param profile the slowest, while somebody asks for them
 */
public record OperationsReport(List<SlowWait> slow, RecentOperations recent, Optional<ProfileResult> profile) {
    /** Of a mount that has done nothing yet. */
    public static final OperationsReport NONE =
            new OperationsReport(List.of(), new RecentOperations(Duration.ZERO, 0, 0, 0, List.of()), Optional.empty());

    public OperationsReport {
        slow = List.copyOf(slow);
    }
}
