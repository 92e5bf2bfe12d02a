package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsTables.RankedChunk;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.EncodedHealth;
import io.dbfs.cluster.contents.state.Reclassification;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the cluster's background work: running tasks from the last heartbeats, and queued tasks from the replicated
 * state.
 */
final class TaskList {
    /** Files named for each kind. */
    static final int FILES_MAX = 10;
    /** Files to compact that are counted. */
    private static final int COMPACTIONS_MAX = 1000;

    private final ContentsView view;
    private final NodeMonitor nodes;
    private final LostChunks lost;
    private final ChunkScan.Backlog migrations;
    private final ListTasksReply.Builder reply = ListTasksReply.newBuilder();

    TaskList(ContentsView view, NodeMonitor nodes, LostChunks lost, ChunkScan.Backlog migrations) {
        this.migrations = migrations;
        this.view = view;
        this.nodes = nodes;
        this.lost = lost;
    }

    /**
     * Lists the work.
     *
     * @param rebalances whether chunks wait to be moved from fuller nodes
     * @param merging the files whose short chunks wait to be merged
     */
    ListTasksReply of(boolean rebalances, Stream<Long> merging) {
        for (HeartbeatRequest report : nodes.reports()) {
            String node = nodes.record(report.getNodeId())
                    .map(NodeRecord::getName)
                    .orElse(Integer.toString(report.getNodeId()));
            report.getRunningList()
                    .forEach(task -> reply.addRunning(withFile(task).setNode(node)));
            reply.addAllWaiting(report.getWaitingList());
        }
        ContentsRecord cluster = view.cluster();
        // Chunks without a replica wait for a node to return, not for work.
        chunks(TaskKind.TASK_REPAIR, cluster.getChunksBelowCopies() - lost.count(view), this::underReplicated);
        chunks(TaskKind.TASK_SPREAD, cluster.getChunksMisplaced(), this::misplaced);
        chunks(TaskKind.TASK_REPLICATE, cluster.getChunksGrowing(), this::growing);
        chunks(
                TaskKind.TASK_MIGRATE,
                migrations.chunks().size(),
                files -> migrations.chunks().stream().limit(FILES_MAX).forEach(chunk -> add(files, chunk)));
        reclassifications(cluster);
        if (rebalances) {
            long bytes = nodes.fillLevels().surplusBytes();
            reply.addWaiting(
                    WaitingTasks.newBuilder().setKind(TaskKind.TASK_REBALANCE).setBytes(bytes));
        }
        compactions(merging);
        return reply.build();
    }

    /** Nodes know chunks, not their files. */
    private RunningTask.Builder withFile(RunningTask task) {
        RunningTask.Builder named = task.toBuilder();
        Optional<ChunkRecord> chunk =
                task.getChunk() == 0 ? Optional.empty() : view.chunk(new ChunkId(task.getChunk()));
        chunk.ifPresent(record -> {
            named.setInode(record.getInode());
            if (task.getKind() == TaskKind.TASK_REPAIR && record.getWaitsAt() == 0 && record.getMisplaced()) {
                named.setKind(TaskKind.TASK_SPREAD);
            } else if (task.getKind() == TaskKind.TASK_REPAIR && record.getGrowing()) {
                named.setKind(TaskKind.TASK_REPLICATE);
            } else if (task.getKind() == TaskKind.TASK_REBALANCE
                    && migrations.chunks().contains(new ChunkId(task.getChunk()))) {
                named.setKind(TaskKind.TASK_MIGRATE);
            }
        });
        return named;
    }

    private void chunks(TaskKind kind, long all, Consumer<Set<Long>> first) {
        long running = reply.getRunningList().stream()
                .filter(task -> task.getKind() == kind)
                .count();
        if (all > running) {
            Set<Long> files = new LinkedHashSet<>();
            first.accept(files);
            reply.addWaiting(WaitingTasks.newBuilder()
                    .setKind(kind)
                    .setCount(all - running)
                    .setMore(kind == TaskKind.TASK_MIGRATE && migrations.isPartial())
                    .addAllInodes(files));
        }
    }

    private void underReplicated(Set<Long> files) {
        int most = EncodedHealth.rank(ErasureShape.PARITY_MAX) + 1;
        Predicate<ChunkId> isLost = lost.filter(view);
        for (int copies = 0; copies < most && files.size() < FILES_MAX; copies++) {
            int[] left = {RepairScan.SCAN_MAX};
            view.belowCopies(copies, 0, chunk -> (isLost.test(chunk) || add(files, chunk)) && --left[0] > 0);
        }
    }

    private void misplaced(Set<Long> files) {
        int[] left = {RepairScan.SCAN_MAX};
        view.misplaced(0, chunk -> add(files, chunk) && --left[0] > 0);
    }

    private void growing(Set<Long> files) {
        int[] left = {RepairScan.SCAN_MAX};
        view.growing(0, chunk -> add(files, chunk) && --left[0] > 0);
    }

    /** Counts the files and chunks that a change of the number of replicas has not reached yet. */
    private void reclassifications(ContentsRecord cluster) {
        if (Reclassification.isPending(cluster)) {
            long chunks = cluster.hasReview()
                    ? Math.max(1, cluster.getChunks() - cluster.getReview().getVisited())
                    : 0;
            WaitingTasks.Builder waiting = WaitingTasks.newBuilder()
                    .setKind(TaskKind.TASK_RECLASSIFY)
                    .setCount(chunks + cluster.getFilesReclassifying());
            view.reclassifying(inode -> waiting.addInodes(inode.value()).getInodesCount() < FILES_MAX);
            reply.addWaiting(waiting);
        }
    }

    /** Whether there is room for more. */
    private boolean add(Set<Long> files, ChunkId chunk) {
        view.chunk(chunk).ifPresent(record -> files.add(record.getInode()));
        return files.size() < FILES_MAX;
    }

    private void compactions(Stream<Long> merging) {
        Set<Long> files = new LinkedHashSet<>();
        view.crowded((InodeId inode) -> files.add(inode.value()) && files.size() < COMPACTIONS_MAX);
        int[] left = {COMPACTIONS_MAX};
        Predicate<ChunkId> addOwner = chunk -> {
            view.chunk(chunk).ifPresent(record -> files.add(record.getInode()));
            return files.size() < COMPACTIONS_MAX && --left[0] > 0;
        };
        view.sparse(addOwner);
        view.wastefulChunks(RankedChunk.FIRST, ranked -> addOwner.test(ranked.chunk()));
        merging.limit(COMPACTIONS_MAX).forEach(files::add);
        reply.getRunningList().stream()
                .filter(task -> task.getKind() == TaskKind.TASK_COMPACTION)
                .forEach(task -> files.remove(task.getInode()));
        if (!files.isEmpty()) {
            List<Long> first = files.stream().limit(FILES_MAX).toList();
            reply.addWaiting(WaitingTasks.newBuilder()
                    .setKind(TaskKind.TASK_COMPACTION)
                    .setCount(files.size())
                    .setMore(files.size() >= COMPACTIONS_MAX || left[0] <= 0)
                    .addAllInodes(first));
        }
    }
}
