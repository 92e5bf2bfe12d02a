package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsTables.RankedChunk;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.CompactTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Assigns files with many inline extents, wasteful chunks or short chunks to nodes for compaction; to busy ones only if no node is idle.
 * Thread-safe.
 */
public final class CompactPlanner {
    private static final int SCAN_MAX = 256;

    /** One assignment takes further files only while it has fewer bytes to rewrite, so that it ends within seconds. */
    private static final long BATCH_BYTES = 4 << 20;
    /** A file is reassigned if its node has not reported working on it for this long. */
    private static final long TASK_NANOS = Duration.ofSeconds(15).toNanos();

    private final NodeMonitor nodes;
    private final WorkBackoff backoff;
    private final SettlePolicy settling;
    private final LongSupplier nanoClock;
    private final ShortChunks shortChunks = new ShortChunks();
    /** Deadline of each assigned file. Bounded by the nodes' workers. */
    private final Map<InodeId, Long> inProgress = new HashMap<>();

    /** Where the pass over the wasteful chunks continues. Chunks that are still changing must not hide the others. */
    private RankedChunk cursor = RankedChunk.FIRST;

    public CompactPlanner(NodeMonitor nodes, WorkBackoff backoff, SettlePolicy settling, LongSupplier nanoClock) {
        this.settling = settling;
        this.nodes = nodes;
        this.backoff = backoff;
        this.nanoClock = nanoClock;
    }

    /**
     * Continues the search for short chunks. One thread calls it every second, without blocking heartbeats.
     *
     * @param hasSpace whether new chunks get the full size
     */
    public void scanShortChunks(ContentsView view, int chunkBytes, BooleanSupplier hasSpace) {
        // After a rollback, the old chunks would not be deleted.
        if (view.cluster().getErasureUsed() && !view.timeline().rollback().getSuspected() && hasSpace.getAsBoolean()) {
            shortChunks.tick(view, settling.now(), chunkBytes, new ShardTargets(nodes, /* rebalances= */ false)::fits);
        } else {
            shortChunks.clear();
        }
    }

    /** Returns the files whose short chunks wait to be merged. */
    Stream<Long> merging() {
        return shortChunks.found().stream().map(CompactTask::getInode);
    }

    /** Assigns up to {@code limit} files to a node. */
    synchronized List<CompactTask> plan(ContentsView view, int node, int limit) {
        long now = nanoClock.getAsLong();
        inProgress.values().removeIf(deadline -> deadline - now < 0);
        if (limit <= 0 || new IdleNodes(nodes.idleProcesses(), node).take(other -> true)) {
            return List.of();
        }
        Assignment assignment = new Assignment(limit);
        int[] seen = new int[1];
        view.crowded(inode -> {
            assignment.add(inode, BATCH_BYTES).ifPresent(task -> task.setBackground(false));
            return ++seen[0] < SCAN_MAX;
        });
        view.sparse(chunk -> {
            view.chunk(chunk).ifPresent(record -> assignment.add(chunk, record));
            return ++seen[0] < 2 * SCAN_MAX;
        });
        addWasteful(view, assignment);
        addMerge(assignment);
        assignment.tasks.keySet().forEach(inode -> inProgress.put(inode, now + TASK_NANOS));
        return assignment.tasks.values().stream()
                .map(CompactTask.Builder::build)
                .toList();
    }

    /** Looks at the sparsest chunks every time, and continues the pass over the rest if that leaves room. */
    private void addWasteful(ContentsView view, Assignment assignment) {
        SettlePolicy.Verdict verdict = settling.now();
        Optional<RankedChunk> rest = scan(view, RankedChunk.FIRST, verdict, assignment);
        if (rest.isPresent() && !assignment.isFull()) {
            cursor = scan(view, cursor.equals(RankedChunk.FIRST) ? rest.get() : cursor, verdict, assignment)
                    .orElse(RankedChunk.FIRST);
        }
    }

    /** Merges come last. A file that cannot be assigned now is left to the next pass. */
    private void addMerge(Assignment assignment) {
        while (assignment.tasks.isEmpty()) {
            CompactTask merge = shortChunks.found().poll();
            if (merge == null) {
                return;
            }
            assignment.add(new InodeId(merge.getInode()), BATCH_BYTES).ifPresent(task -> task.mergeFrom(merge));
        }
    }

    /** Returns where the scan has stopped, unless it has reached the end. */
    private static Optional<RankedChunk> scan(
            ContentsView view, RankedChunk from, SettlePolicy.Verdict verdict, Assignment assignment) {
        List<RankedChunk> visited = new ArrayList<>();
        view.wastefulChunks(from, ranked -> {
            view.chunk(ranked.chunk())
                    .filter(verdict::isDue)
                    .ifPresent(record -> assignment.add(ranked.chunk(), record));
            visited.add(ranked);
            return visited.size() < SCAN_MAX;
        });
        return visited.size() < SCAN_MAX
                ? Optional.empty()
                : Optional.of(visited.get(SCAN_MAX - 1).next());
    }

    /** A node reports that it is still compacting a file. */
    synchronized void renew(InodeId inode) {
        inProgress.put(inode, nanoClock.getAsLong() + TASK_NANOS);
    }

    public synchronized void clear() {
        inProgress.clear();
        shortChunks.clear();
        cursor = RankedChunk.FIRST;
    }

    /** The tasks for one node. */
    private final class Assignment {
        private final Map<InodeId, CompactTask.Builder> tasks = new LinkedHashMap<>();
        private final int limit;
        private long bytes;

        Assignment(int limit) {
            this.limit = limit;
        }

        boolean isFull() {
            return tasks.size() >= limit || bytes >= BATCH_BYTES;
        }

        void add(ChunkId chunk, ChunkRecord record) {
            add(new InodeId(record.getInode()), record.getLiveBytes()).ifPresent(task -> {
                task.addSparseChunks(chunk.value());
                task.setBackground(task.getBackground() && !SettlePolicy.isUrgent(record));
            });
        }

        /** Returns the task for a file, unless the file cannot be assigned now. */
        Optional<CompactTask.Builder> add(InodeId inode, long rewrittenBytes) {
            if (!tasks.containsKey(inode)) {
                WorkBackoff.Work work = WorkBackoff.Work.compact(inode);
                if (isFull() || inProgress.containsKey(inode) || !backoff.isDue(work)) {
                    return Optional.empty();
                }
                tasks.put(
                        inode,
                        CompactTask.newBuilder()
                                .setInode(inode.value())
                                .setFailures(backoff.failures(work))
                                .setBackground(true));
            }
            bytes += rewrittenBytes;
            return Optional.ofNullable(tasks.get(inode));
        }
    }
}
