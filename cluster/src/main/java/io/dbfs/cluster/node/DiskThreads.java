package io.dbfs.cluster.node;

import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.common.concurrent.DaemonThreads;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** The threads that work on one disk. */
final class DiskThreads implements AutoCloseable {
    /** Deletions, verifications, compactions and audits do not wait for each other. */
    private static final int UPKEEP = 4;

    /** Calls the cluster's leader. */
    final ScheduledExecutorService beats;

    /** Verifies all chunks, and waits for bandwidth most of the time. */
    final ScheduledExecutorService scrub;

    /** Copies chunks to this disk: one thread for each, because moves wait for bandwidth and must not delay repairs. */
    final ExecutorService copies;

    /** Deletes, verifies and compacts. */
    final ExecutorService upkeep;

    DiskThreads(String node) {
        beats = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(node + "-beat"));
        scrub = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(node + "-scrub"));
        copies = NodeThreads.workers(node + "-copy", CopyTasks.PARALLEL_MAX);
        upkeep = NodeThreads.workers(node + "-work", UPKEEP);
    }

    private List<ExecutorService> all() {
        return List.of(beats, scrub, copies, upkeep);
    }

    /** Waits after {@link #close} until all threads have exited, however long the disk takes. */
    void awaitTermination() {
        all().forEach(Uninterruptibles::awaitTerminationUninterruptibly);
    }

    @Override
    public void close() {
        NodeThreads.finish(all());
    }
}
