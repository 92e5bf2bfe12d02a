package io.dbfs.cluster.node;

import io.dbfs.cluster.chunk.ChunkCopier;
import io.dbfs.common.ChunkId;
import io.dbfs.common.FsException;
import io.dbfs.common.NodeId;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Copies chunks to this node and writes shards, as the leader has assigned them. Thread-safe. */
final class CopyTasks {
    /** Maximum number of concurrent copies. The leader uses half of them for moves at most, so that repairs find a thread. */
    static final int PARALLEL_MAX = 4;

    private final ChunkCopier copier;
    private final Consumer<CopyTask> shardWriter;
    private final BackgroundParts background;
    private final HeartbeatReport report;
    private final Executor threads;
    private final Runnable whenDone;
    private final AtomicInteger copying = new AtomicInteger();

    /**
     * @param threads at least {@link #PARALLEL_MAX}, for nothing else: moves wait for bandwidth
     * @param whenDone called after each copy, to ask for more work
     */
    CopyTasks(
            ChunkCopier copier,
            Consumer<CopyTask> shardWriter,
            BackgroundParts background,
            HeartbeatReport report,
            Executor threads,
            Runnable whenDone) {
        this.copier = copier;
        this.shardWriter = shardWriter;
        this.background = background;
        this.report = report;
        this.threads = threads;
        this.whenDone = whenDone;
    }

    /** Number of copies that can start now. */
    int idle() {
        return Math.max(0, PARALLEL_MAX - copying.get());
    }

    void begin(CopyTask task) {
        copying.incrementAndGet();
        threads.execute(() -> {
            try {
                copy(task);
            } finally {
                copying.decrementAndGet();
                whenDone.run();
            }
        });
    }

    private void copy(CopyTask task) {
        ChunkId chunk = new ChunkId(task.getChunk().getId());
        TaskKind usual = task.getBackground() ? TaskKind.TASK_REBALANCE : TaskKind.TASK_REPAIR;
        RunningTask.Builder running = RunningTask.newBuilder()
                .setKind(task.getKind() == TaskKind.TASK_UNKNOWN ? usual : task.getKind())
                .setChunk(chunk.value())
                .setTotalBytes(task.getChunk().getLength());
        try {
            background.running().run(running, progress -> {
                copy(chunk, task);
                progress.advance(task.getChunk().getLength());
            });
            if (!task.hasWrite()) {
                report.copied(chunk);
            }
        } catch (FsException failure) {
            NodeTasks.logFailure(
                    task.getFailures(),
                    "chunk " + chunk
                            + (task.hasWrite()
                                    ? " could not be written as shards; the task is retried"
                                    : " could not be copied to this node; the copy is retried"),
                    failure);
            report.notCopied(chunk);
        }
    }

    private void copy(ChunkId chunk, CopyTask task) {
        int length = task.getChunk().getLength();
        if (task.getBackground()) {
            background.bandwidth().take(length);
        } else {
            // Repair does not wait for other background work.
            background.bandwidth().charge(length);
        }
        if (task.hasWrite()) {
            shardWriter.accept(task);
            return;
        }
        List<ChunkCopier.Source> sources = task.getSourcesList().stream()
                .map(source -> new ChunkCopier.Source(new NodeId(source.getNodeId()), source.getAddress()))
                .toList();
        copier.copy(chunk, length, task.getChunk().getChecksum(), sources);
        background.scrubbed().replaced(List.of(chunk));
    }
}
