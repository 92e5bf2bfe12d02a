package io.dbfs.cluster.node;

import io.dbfs.cluster.task.ParallelParts;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.machine.NotLeaderException;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that the disks of a process share. */
final class NodeThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeThreads.class);

    /** A task reads parts while it writes others. */
    private static final int PARTS = 2 * ParallelParts.PARTS_MAX;

    private static final int WORK_MAX = 64;
    private static final int PACK_READS = 8;
    private static final int PACK_READS_WAITING_MAX = 256;

    /** Periodic work of the leader, and timers; never blocks. */
    final ScheduledExecutorService leader;
    /** Checks the data directory, follows the configured disks, and reports these. Each of the three may block. */
    final ScheduledExecutorService disks;
    /** Calls the supernode. */
    final ScheduledExecutorService reports;
    /** Verifies the metadata. */
    final ScheduledExecutorService scrub;
    /** Copies files from another cluster, while this node leads a mirror. */
    final ScheduledExecutorService mirror;

    /** Runs the parts of compactions and mirror copies, while their parent tasks wait. */
    final ExecutorService parts;

    /** Packs small files while this node leads, and shrinks its metadata afterwards. */
    final ScheduledExecutorService packing;

    /** Read packs for clients. */
    final ExecutorService packReads;

    NodeThreads(String node) {
        packing = Executors.newScheduledThreadPool(2, DaemonThreads.factory(node + "-pack"));
        packReads = workers(node + "-pack-read", PACK_READS, PACK_READS_WAITING_MAX);
        leader = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(node + "-leader"));
        disks = Executors.newScheduledThreadPool(3, DaemonThreads.factory(node + "-disks"));
        reports = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(node + "-report"));
        scrub = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(node + "-state-scrub"));
        mirror = Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory(node + "-mirror"));

        parts = workers(node + "-part", PARTS);
    }

    /** Creates a pool whose threads exit when idle. */
    static ExecutorService workers(String name, int threads) {
        return workers(name, threads, WORK_MAX);
    }

    private static ExecutorService workers(String name, int threads, int waitingMax) {
        ThreadPoolExecutor workers = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waitingMax),
                DaemonThreads.factory(name));
        workers.allowCoreThreadTimeOut(true);
        return workers;
    }

    /** Runs a task now and then every second; a failure does not cancel later runs. */
    static void everySecond(ScheduledExecutorService executor, String name, Runnable task) {
        Future<?> _ = executor.scheduleWithFixedDelay(() -> guarded(name, task), 0, 1, TimeUnit.SECONDS);
    }

    /** Runs a task once, unless the node is closing. */
    static void soon(ExecutorService executor, String name, Runnable task) {
        try {
            executor.execute(() -> guarded(name, task));
        } catch (RejectedExecutionException closing) {
            LOG.debug("{} skipped: closing", name);
        }
    }

    @Override
    public void close() {
        finish(List.of(disks, reports, scrub, parts, mirror, packing, packReads, leader));
    }

    /** Shuts executors down, and waits a few seconds for each. */
    static void finish(List<ExecutorService> all) {
        all.forEach(ExecutorService::shutdown);
        for (ExecutorService executor : all) {
            if (!DaemonThreads.finish(executor)) {
                LOG.warn("a thread of the node is still running after shutdown");
            }
        }
    }

    private static void guarded(String name, Runnable task) {
        try {
            task.run();
        } catch (RejectedExecutionException closing) {
            LOG.debug("{} skipped: closing", name);
        } catch (FsException | StatusRuntimeException | NotLeaderException elsewhere) {
            LOG.warn("{} failed and will be retried: {}", name, elsewhere.getMessage());
        } catch (RuntimeException failure) {
            LOG.error("{} failed and will be retried", name, failure);
        }
    }
}
