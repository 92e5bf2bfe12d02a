package io.dbfs.cluster.chunk;

import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.cluster.chunk.store.ChunkStore;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.metrics.Metrics;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** A disk whose chunks a process serves. It has its own threads and limits, so that it cannot block other disks. Thread-safe. */
public final class ServedDisk {
    private static final int THREAD_IDLE_SECONDS = 10;
    private static final int CALLS_WAITING_MAX = 1024;

    final ChunkStore store;
    final Consumer<ChunkId> damaged;
    final ChunkServiceOptions limits;
    final Semaphore uploads;
    final Semaphore reads;

    /** Runs the calls that access the disk, but arrive on a thread that all disks share. */
    final ThreadPoolExecutor calls = new ThreadPoolExecutor(
            0,
            1,
            THREAD_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(CALLS_WAITING_MAX),
            DaemonThreads.factory("chunk-calls"));

    private final IntSupplier nodeId;
    private final BooleanSupplier inService;
    private final ChunkTraffic traffic = new ChunkTraffic(System::nanoTime);

    /**
     * Describes a disk.
     *
     * @param nodeId returns 0 until the node has joined
     * @param damaged receives the chunks that a power loss has torn
     */
    public ServedDisk(
            IntSupplier nodeId,
            ChunkStore store,
            ChunkServiceOptions limits,
            Consumer<ChunkId> damaged,
            BooleanSupplier inService) {
        this.nodeId = nodeId;
        this.store = store;
        this.limits = limits;
        this.damaged = damaged;
        this.inService = inService;
        uploads = new Semaphore(limits.uploadsMax());
        reads = new Semaphore(limits.readsMax(), true);
    }

    boolean serves(int node) {
        return node != 0 && node == nodeId.getAsInt() && inService.getAsBoolean();
    }

    /** Returns the error for an upload that exceeds the limit. */
    FsException busy() {
        return new FsException(Errno.EBUSY, limits.uploadsMax() + " uploads are in progress");
    }

    public ChunkTraffic traffic() {
        return traffic;
    }

    /** Returns the number of uploads in progress. */
    public int uploads() {
        return limits.uploadsMax() - uploads.availablePermits();
    }

    /** Registers the metrics of the store and its traffic. */
    public void describe(Metrics metrics) {
        store.describe(metrics);
        traffic.describe(metrics);
        metrics.gauge("dbfs_chunk_uploads", "Chunks that are being written to this node.", this::uploads);
    }

    /** Waits for the requests in progress, however long the disk takes, and admits no others. */
    public void quiesce() {
        uploads.acquireUninterruptibly(limits.uploadsMax());
        reads.acquireUninterruptibly(limits.readsMax());
        calls.shutdown();
        Uninterruptibles.awaitTerminationUninterruptibly(calls);
    }
}
