package io.dbfs.raft.jraft;

import io.dbfs.common.metrics.LatencyHistogram;
import io.dbfs.common.metrics.Metrics;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * The latencies and counters of a process's replicas. They survive the reopening of a replica. Thread-safe.
 *
 * @param nanoTime a monotonic clock
 * @param commits the time from a proposal to its outcome
 * @param logWrites the time until entries are durable in the log
 * @param snapshots the time to take a Raft snapshot
 * @param applied the number of log entries applied to the state
 * @param pending the number of proposals without an outcome
 * @param snapshotBytesReceived the bytes of Raft snapshots downloaded from leaders
 */
record ReplicaTimes(
        LongSupplier nanoTime,
        LatencyHistogram commits,
        LatencyHistogram logWrites,
        LatencyHistogram snapshots,
        LongAdder applied,
        LongAdder pending,
        LongAdder snapshotBytesReceived) {
    ReplicaTimes(LongSupplier nanoTime) {
        this(
                nanoTime,
                new LatencyHistogram(),
                new LatencyHistogram(),
                new LatencyHistogram(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder());
    }

    long now() {
        return nanoTime.getAsLong();
    }

    void describe(Metrics metrics) {
        metrics.histogram(
                "dbfs_raft_commit_seconds",
                "Latency from a proposal on this leader until it is committed by a quorum and applied.",
                commits);
        metrics.histogram(
                "dbfs_raft_log_write_seconds",
                "Latency of writing and syncing a batch of entries to the Raft log.",
                logWrites);
        metrics.histogram("dbfs_raft_snapshot_seconds", "Duration of Raft snapshots.", snapshots);
        metrics.counter(
                "dbfs_raft_applied_entries_total", "Raft log entries applied to the state machine.", applied::sum);
        metrics.counter(
                "dbfs_raft_snapshot_received_bytes_total",
                "Bytes of Raft snapshots that were copied from a leader.",
                snapshotBytesReceived::sum);
        metrics.gauge("dbfs_raft_proposals_pending", "Pending proposals on this leader.", pending::sum);
    }
}
