package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.HeartbeatReply;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.TaskKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the work sent to a node in reply to its heartbeat. Thread-safe. */
public final class NodeWork {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWork.class);
    private static final int DROPS_MAX = 1000;
    private static final int VERIFY_MAX = 16;
    private static final int COPIES_MAX = 16;

    private static final int COMPACTIONS_MAX = 64;

    private final CopyPlanner copies;
    private final CompactPlanner compactions;
    private final VerifyQueue verify;
    private final WorkBackoff backoff;
    private final LongSupplier nanoClock;
    private final long checkNanos;
    /** When each node last received a request for a chunk audit. */
    private final Map<Integer, Long> checkedNanos = new HashMap<>();

    public NodeWork(
            CopyPlanner copies,
            CompactPlanner compactions,
            VerifyQueue verify,
            WorkBackoff backoff,
            LongSupplier nanoClock,
            Duration checkChunksEvery) {
        this.copies = copies;
        this.compactions = compactions;
        this.verify = verify;
        this.backoff = backoff;
        this.nanoClock = nanoClock;
        checkNanos = checkChunksEvery.toNanos();
    }

    /** Called when leadership begins: every node runs one chunk audit. */
    public synchronized void begin() {
        checkedNanos.clear();
    }

    /**
     * A node returned or joined: requests a chunk audit with its next heartbeat, and retries failed work, because the node may
     * have missing replicas.
     */
    public synchronized void check(int node) {
        checkedNanos.remove(node);
        backoff.retryAll();
    }

    /**
     * A reader found a replica damaged or missing: requests its verification, unless it is already recorded or was requested
     * recently.
     */
    public void suspect(ContentsView view, int node, ChunkId chunk) {
        WorkBackoff.Work work = WorkBackoff.Work.verify(chunk, node);
        if (WholeReplicas.isWholeOn(view, node, chunk) && backoff.isDue(work)) {
            backoff.failed(work);
            verify.add(node, chunk);
        }
    }

    /** Records finished work, successful or not. */
    public void finished(ContentsView view, HeartbeatRequest report) {
        report.getCopiedList().forEach(id -> {
            ChunkId chunk = new ChunkId(id);
            copies.finished(chunk);
            if (backoff.succeeded(WorkBackoff.Work.copy(chunk)) > 0) {
                LOG.info("chunk {} was re-replicated to node {}", chunk, nameOf(view, report.getNodeId()));
            }
        });
        report.getNotCopiedList().forEach(chunk -> notCopied(view, report.getNodeId(), new ChunkId(chunk)));
        report.getNotCompactedList().forEach(inode -> backoff.failed(WorkBackoff.Work.compact(new InodeId(inode))));
    }

    private static String nameOf(ContentsView view, int node) {
        return view.nodes().stream()
                .filter(record -> record.getNodeId() == node)
                .map(NodeRecord::getName)
                .findFirst()
                .orElse(Integer.toString(node));
    }

    private void notCopied(ContentsView view, int node, ChunkId chunk) {
        copies.finished(chunk);
        Optional<ChunkRecord> record = view.chunk(chunk);
        if (record.isEmpty()) {
            // The file was overwritten or deleted in the meantime.
            return;
        }
        boolean hasCopies = record.get().getWaitsAt() == 0;
        if (backoff.failed(WorkBackoff.Work.copy(chunk)) == 1 && !hasCopies) {
            LOG.warn(
                    "chunk {} of inode {} is under-replicated, and copying it to node {} failed; retrying with backoff up to"
                            + " {} s (dbfs status --lost lists the files of chunks without an intact replica)",
                    chunk,
                    record.get().getInode(),
                    nameOf(view, node),
                    WorkBackoff.MAX.toSeconds());
        }
        record.get().getReplicasList().forEach(source -> suspect(view, source, chunk));
    }

    /**
     * Returns the nodes whose replicas are dropped first if the reported copies create a surplus. It must be called
     * before {@link #finished}.
     */
    public List<Integer> dropFirst(HeartbeatRequest report) {
        return copies.dropFirst(report.getCopiedList());
    }

    /** Returns the next work of a node. The deletion of chunks for which {@code isHeld} is true is postponed. */
    public HeartbeatReply next(ContentsView view, HeartbeatRequest report, Predicate<ChunkId> isHeld) {
        int node = report.getNodeId();
        report.getRunningList().stream()
                .filter(task -> task.getKind() == TaskKind.TASK_REBALANCE)
                .forEach(task -> copies.renewMove(new ChunkId(task.getChunk()), node));
        VerifyList suspects = VerifyList.of(
                view,
                node,
                verify.take(node, VERIFY_MAX).stream().map(ChunkId::value).toList());
        HeartbeatReply.Builder reply = HeartbeatReply.newBuilder()
                .addAllCopies(copies.plan(view, node, Math.min(COPIES_MAX, report.getIdleWorkers())))
                .addAllVerify(suspects.chunks())
                .setExpectedMissing(suspects.expectedMissing())
                .setCheckChunks(isToCheck(node));
        List<InodeId> compacting = report.getRunningList().stream()
                .filter(task -> task.getKind() == TaskKind.TASK_COMPACTION)
                .map(task -> new InodeId(task.getInode()))
                .toList();
        compacting.forEach(compactions::renew);
        // Compactions run alongside copies, so that a long repair cannot starve them.
        // They need much memory and no local disk, so only the first node of each process gets them.
        if (compacting.isEmpty()
                && report.getIdleWorkers() > 0
                && !report.getDisk().getChunksOnly()) {
            reply.addAllCompactions(compactions.plan(view, node, COMPACTIONS_MAX));
        }
        view.drops(node, chunk -> {
            if (!isHeld.test(chunk)) {
                reply.addDrops(chunk.value());
            }
            return reply.getDropsCount() < DROPS_MAX;
        });
        if (reply.getDropsCount() > 0 && view.timeline().rollback().getSuspected()) {
            // A newer state may return that still refers to these chunks.
            reply.clearDrops();
        }
        return reply.build();
    }

    /** Lists the running and queued tasks of all nodes. */
    public ListTasksReply tasks(ContentsView view, NodeMonitor nodes, LostChunks lost) {
        return new TaskList(view, nodes, lost, copies.migrations()).of(copies.rebalances(), compactions.merging());
    }

    private synchronized boolean isToCheck(int node) {
        long now = nanoClock.getAsLong();
        Long checked = checkedNanos.get(node);
        if (checked != null && now - checked < checkNanos) {
            return false;
        }
        checkedNanos.put(node, now);
        return true;
    }
}
