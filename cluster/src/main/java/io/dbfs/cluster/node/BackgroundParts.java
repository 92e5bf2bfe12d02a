package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.BackgroundBandwidth;
import io.dbfs.cluster.chunk.ScrubProgress;
import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.common.metrics.Metrics;
import java.time.Duration;

/**
 * What a node's background work shares.
 *
 * @param bandwidth for all of it that reads or copies chunks
 * @param running what of it runs now
 * @param scrubInterval in which every chunk, and the metadata, are verified once
 */
record BackgroundParts(
        BackgroundBandwidth bandwidth, RunningTasks running, ScrubProgress scrubbed, Duration scrubInterval) {
    /** Registers what the work does and finds. */
    void describe(Metrics metrics) {
        running.describe(metrics);
        scrubbed.describe(metrics);
    }

    /** With these settings. */
    static BackgroundParts of(BackgroundSettings settings, ScrubProgress scrubbed) {
        return new BackgroundParts(
                new BackgroundBandwidth(settings.bytesPerSecond(), System::nanoTime),
                new RunningTasks(System::nanoTime),
                scrubbed,
                settings.scrubInterval());
    }
}
