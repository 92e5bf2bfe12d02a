package io.dbfs.daemon.process;

import io.dbfs.common.Version;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.natives.WakeUps;

/** The metrics that every process exports, regardless of its role. The endpoint adds the JVM metrics. */
public final class ProcessMetrics {
    private ProcessMetrics() {}

    /** Registers the metrics. */
    public static void describe(Metrics metrics) {
        metrics.gauges(
                "dbfs_build_info",
                "The version of this process.",
                values -> values.add(1, "version", Version.current()));
        metrics.counter("dbfs_process_wakeups_total", "Thread wake-ups in this process.", WakeUps::count);
    }
}
