package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.BackgroundBandwidth;
import io.dbfs.cluster.chunk.ScrubProgress;
import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.common.metrics.Metrics;
import java.time.Duration;

/**
 * The resources that a node's background tasks share.
 *
 * @param bandwidth limits all tasks that read or copy chunks
 * @param running the tasks in progress
 * @param scrubInterval the period in which all chunks and the metadata are verified once
 */
record BackgroundParts(
        BackgroundBandwidth bandwidth, RunningTasks running, ScrubProgress scrubbed, Duration scrubInterval) {
    /** Registers the metrics of background work. */
    void describe(Metrics metrics) {
        running.describe(metrics);
        scrubbed.describe(metrics);
    }

    static BackgroundParts of(BackgroundSettings settings, ScrubProgress scrubbed) {
        return new BackgroundParts(
                new BackgroundBandwidth(settings.bytesPerSecond(), System::nanoTime),
                new RunningTasks(System::nanoTime),
                scrubbed,
                settings.scrubInterval());
    }
}
