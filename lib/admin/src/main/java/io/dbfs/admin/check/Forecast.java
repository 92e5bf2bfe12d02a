package io.dbfs.admin.check;

import java.util.List;

/**
 * The predicted effect of a failure.
 *
 * @param clusters one report for each cluster that would lose nodes
 */
public record Forecast(SupernodeLoss supernode, List<LossReport> clusters) {
    /** Returns whether a file would be lost or become unavailable. */
    public boolean isHarmful() {
        return !supernode.keepsQuorum() || clusters.stream().anyMatch(LossReport::isHarmful);
    }
}
