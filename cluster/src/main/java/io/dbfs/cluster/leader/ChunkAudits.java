package io.dbfs.cluster.leader;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.ReturnedNodes;
import io.dbfs.cluster.task.AuditPages;
import io.dbfs.cluster.task.ChunkAudit;
import io.dbfs.cluster.task.NodeWork;
import io.dbfs.common.Refusals;
import io.dbfs.machine.runtime.Timeline;
import io.dbfs.proto.CheckChunksReply;
import io.dbfs.proto.CheckChunksRequest;
import io.dbfs.proto.ConfirmChunksReply;
import io.dbfs.proto.ConfirmChunksRequest;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeRecord;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.TimelineCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Corrects the records of replicas from the nodes' lists of chunks. No method blocks.
 *
 * <p>After a rollback, the records name replicas that have since been moved. Unrecorded replicas are then only added once all nodes have
 * reported what they lack. Otherwise the only real replica could be deleted as surplus.
 */
final class ChunkAudits {
    private final ContentsGroup group;
    private final NodeMonitor nodes;
    private final ReturnedNodes returned;
    private final NodeWork work;
    private final ChunkIds ids;

    private enum Stage {
        DEFERRED,
        REPEATING,
        COMPLETE
    }

    /** The nodes that have finished an audit in this term. */
    private final Map<Integer, Stage> stages = new ConcurrentHashMap<>();

    ChunkAudits(ContentsGroup group, NodeMonitor nodes, ReturnedNodes returned, NodeWork work, ChunkIds ids) {
        this.group = group;
        this.nodes = nodes;
        this.returned = returned;
        this.work = work;
        this.ids = ids;
    }

    void begin() {
        stages.clear();
    }

    /** Requests an audit of a node that has restarted or returned, and may have lost chunks. */
    void repeat(int node) {
        stages.remove(node);
        work.check(node);
    }

    /** Whether the records have been corrected for the chunks that the node lacked at its last start. */
    boolean hasReported(int node) {
        return stages.containsKey(node);
    }

    /** Advances the audit after a rollback, and returns the command that ends it once it is complete. */
    Optional<ContentsCommand> tick() {
        if (!group.readNow(ChunkAudits::isAuditing) || !haveAllReported()) {
            return Optional.empty();
        }
        counting()
                .filter(node -> stages.replace(node, Stage.DEFERRED, Stage.REPEATING))
                .forEach(work::check);
        return counting().allMatch(node -> stages.get(node) == Stage.COMPLETE)
                ? Optional.of(ContentsCommand.newBuilder()
                        .setTimeline(Timeline.command(TimelineCommand.Kind.AUDITED))
                        .build())
                : Optional.empty();
    }

    private static boolean isAuditing(ContentsView view) {
        return view.timeline().rollback().getAuditing();
    }

    private boolean haveAllReported() {
        return counting().allMatch(stages::containsKey);
    }

    /** Returns the nodes whose recorded replicas are taken to be readable. */
    private Stream<Integer> counting() {
        return nodes.records().stream()
                .filter(node -> node.getState() == NodeState.ACTIVE
                        || node.getForced()
                        || nodes.health(node.getNodeId()) != Health.DEAD)
                .map(NodeRecord::getNodeId);
    }

    CompletableFuture<CheckChunksReply> check(CheckChunksRequest request) {
        return ids.witness(request.getChunkIdsList())
                .thenCompose(done -> group.read(view -> ChunkAudit.of(view, request)))
                .thenCompose(audit -> apply(request, audit));
    }

    private CompletableFuture<CheckChunksReply> apply(CheckChunksRequest request, ChunkAudit audit) {
        int node = request.getNodeId();
        CheckChunksReply.Builder reply = CheckChunksReply.newBuilder()
                .addAllVerify(audit.missing().chunks())
                .setExpectedMissing(audit.missing().expectedMissing())
                .addAllUnknownShards(audit.unknownShards())
                .setCheckedUpTo(audit.upTo() == request.getUpTo() ? 0 : audit.upTo())
                .setConfirm(request.getConfirms());
        List<Long> added = new ArrayList<>(audit.garbage());
        if (!request.getConfirms()) {
            // A node of an earlier release cannot compare its chunks with their records.
            audit.unrecorded().forEach(chunk -> added.add(chunk.getId()));
        } else if (group.readNow(ChunkAudits::isAuditing) && !haveAllReported()) {
            reply.setDeferred(!audit.unrecorded().isEmpty());
        } else {
            reply.addAllIdentify(audit.unrecorded());
        }
        // Remove a returning node's missing replicas from the records before the others count again.
        boolean gone = nodes.record(node)
                .filter(record -> record.getState() == NodeState.GONE)
                .isPresent();
        return change(node, added, gone ? audit.missing().chunks() : List.of()).thenApply(done -> {
            if (gone && audit.upTo() == AuditPages.LAST_CHUNK) {
                returned.add(node);
            }
            return reply.build();
        });
    }

    CompletableFuture<ConfirmChunksReply> confirm(ConfirmChunksRequest request) {
        return change(request.getNodeId(), request.getMatchingList(), request.getMissingList())
                .thenApply(done -> {
                    if (request.getLast()) {
                        stages.put(request.getNodeId(), request.getDeferred() ? Stage.DEFERRED : Stage.COMPLETE);
                    }
                    return ConfirmChunksReply.getDefaultInstance();
                });
    }

    private CompletableFuture<Void> change(int node, List<Long> added, List<Long> removed) {
        return added.isEmpty() && removed.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : group.propose(LeaderCommands.replicas(node, added, removed, nodes.shortOfSpace()))
                        .thenAccept(outcome -> Refusals.check(outcome.getRefusal()));
    }
}
