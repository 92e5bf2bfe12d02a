package io.dbfs.client.contents;

import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.common.FsException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chunks of one cluster that this mount has started to write but will not commit. They are reported to the cluster in batches, so
 * that nodes delete them soon. Chunks that are never reported, after a crash or beyond the queue's limit, are found by the nodes'
 * periodic audit. Thread-safe.
 */
public final class AbandonedChunks {
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedChunks.class);
    /** Limit of unreported chunks. */
    private static final int QUEUE_MAX = 10_000;
    /** Chunks per request. */
    static final int BATCH_MAX = 1000;

    private final ContentsClient cluster;
    private final Executor later;
    private final Deque<ChunkPlacement> queue = new ArrayDeque<>();
    private boolean scheduled;

    /**
     *
     * @param later runs a task, which may block, after a short delay, so that chunks are batched
     */
    public AbandonedChunks(ContentsClient cluster, Executor later) {
        this.cluster = cluster;
        this.later = later;
    }

    /** Queues a chunk that will not be committed. Does not block. */
    void add(ChunkPlacement chunk) {
        synchronized (this) {
            if (queue.size() >= QUEUE_MAX) {
                LOG.debug(
                        "abandoned chunk {} is left to the audit: {} are queued already", chunk.chunk(), queue.size());
                return;
            }
            queue.addLast(chunk);
            if (scheduled) {
                return;
            }
            scheduled = true;
        }
        try {
            later.execute(this::flush);
        } catch (RejectedExecutionException closing) {
            LOG.debug("mount is closing: abandoned chunks are reported at its end");
        }
    }

    /** Reports all queued chunks. Returns whether there were any. Blocks for a bounded time. */
    public boolean flush() {
        boolean any = false;
        for (List<ChunkPlacement> batch = take(); !batch.isEmpty(); batch = take()) {
            any = true;
            try {
                cluster.abandonChunks(batch);
            } catch (FsException e) {
                LOG.info(
                        "{} abandoned chunks are left for the chunk audit to delete: {}", batch.size(), e.getMessage());
                return true;
            }
        }
        return any;
    }

    private synchronized List<ChunkPlacement> take() {
        scheduled = false;
        List<ChunkPlacement> batch = new ArrayList<>(Math.min(BATCH_MAX, queue.size()));
        while (batch.size() < BATCH_MAX && !queue.isEmpty()) {
            batch.add(queue.removeFirst());
        }
        return batch;
    }
}
