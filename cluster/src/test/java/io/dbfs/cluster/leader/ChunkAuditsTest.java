package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.ContentsMachine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.ContentsGroup;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.ReturnedNodes;
import io.dbfs.cluster.task.AuditPages;
import io.dbfs.cluster.task.CompactPlanner;
import io.dbfs.cluster.task.CopyPlanner;
import io.dbfs.cluster.task.NodeWork;
import io.dbfs.cluster.task.SettlePolicy;
import io.dbfs.cluster.task.VerifyQueue;
import io.dbfs.cluster.task.WorkBackoff;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.machine.runtime.RestoredState;
import io.dbfs.proto.CheckChunksReply;
import io.dbfs.proto.CheckChunksRequest;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ConfirmChunksRequest;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.HeartbeatReply;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.JoinRequest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restored cluster whose chunks are recorded on node 1. */
final class ChunkAuditsTest {
    private static final long CHUNK = 1;

    private final MemoryKvStore store = new MemoryKvStore();
    private final NodeMonitor nodes =
            new NodeMonitor(() -> 0, Duration.ofSeconds(3), Duration.ofSeconds(30), Duration.ofMinutes(10));
    private final WorkBackoff backoff = new WorkBackoff(() -> 0);
    private final NodeWork work = new NodeWork(
            new CopyPlanner(nodes, backoff, () -> 0),
            new CompactPlanner(nodes, backoff, new SettlePolicy(nodes, InstantSource.system()), () -> 0),
            new VerifyQueue(),
            backoff,
            () -> 0,
            Duration.ofDays(1));
    private ContentsGroup group = open(FeatureLevel.RELEASE_0_3);

    private ContentsGroup open(int level) {
        return new ContentsGroup(new LocalGroup(new ContentsMachine(), store, InstantSource.system(), level));
    }

    private ChunkAudits restore(int level) {
        return restore(level, 1);
    }

    private ChunkAudits restore(int level, int chunks) {
        group.group().raiseFeatureLevel(level).join();
        group.propose(LeaderCommands.form("u", LeaderSettings.of(1, 1, 1 << 20)))
                .join();
        for (String name : List.of("a", "b")) {
            group.propose(LeaderCommands.join(JoinRequest.newBuilder()
                            .setName(name)
                            .setAddress(name + ":1")
                            .build()))
                    .join();
        }
        assertEquals(CHUNK, group.reserveChunkIds(chunks).join());
        LongStream.range(CHUNK, CHUNK + chunks).forEach(this::commit);
        RestoredState.complete(new ContentsMachine(), store, store.appliedIndex(), 1);

        group = open(level);
        nodes.begin(group.readNow(ContentsView::nodes));
        ChunkIds ids = new ChunkIds(group);
        ids.onLeadership(group.group().leadership());
        return new ChunkAudits(group, nodes, new ReturnedNodes(), work, ids);
    }

    private void commit(long chunk) {
        CommitOperation.Builder commit = CommitOperation.newBuilder().setInode(6 + chunk);
        commit.addNewChunksBuilder().setId(chunk).setLength(10).setChecksum(42).addReplicas(1);
        commit.addExtentsBuilder().setLength(10).getChunkBuilder().setChunkId(chunk);
        Refusals.check(
                group.execute(ContentsOperation.newBuilder().setCommit(commit).build())
                        .join()
                        .getRefusal());
    }

    private static CheckChunksRequest onSecondNode(long chunk) {
        return CheckChunksRequest.newBuilder()
                .setNodeId(2)
                .setUpTo(-1)
                .setConfirms(true)
                .addChunkIds(chunk)
                .build();
    }

    private static ConfirmChunksRequest.Builder last(int node) {
        return ConfirmChunksRequest.newBuilder().setNodeId(node).setLast(true);
    }

    @Test
    void aMovedReplicaIsNotDeletedAsSurplusToOneThatNoLongerExists() {
        ChunkAudits audits = restore(FeatureLevel.NEWEST);

        assertTrue(audits.check(onSecondNode(CHUNK)).join().getDeferred());
        audits.confirm(last(2).setDeferred(true).build()).join();
        audits.confirm(last(1).addMissing(CHUNK).build()).join();
        assertTrue(audits.tick().isEmpty());
        assertEquals(42, audits.check(onSecondNode(CHUNK)).join().getIdentify(0).getChecksum());
        audits.confirm(last(2).addMatching(CHUNK).build()).join();

        assertEquals(
                List.of(2),
                group.readNow(view -> view.chunk(new ChunkId(CHUNK)))
                        .orElseThrow()
                        .getReplicasList());
        assertTrue(audits.tick().isPresent());
    }

    @Test
    void aChunkThatWasDeletedAfterTheBackupIsExpectedToBeMissingInEveryAudit() {
        ChunkAudits audits = restore(FeatureLevel.NEWEST);
        assertEquals(1, auditEmptyFirstNode(audits).getExpectedMissing());

        finish(audits, last(1).addMissing(CHUNK));

        assertEquals(1, auditEmptyFirstNode(audits).getExpectedMissing());
    }

    @Test
    void aChunkThatDisappearsAfterTheAuditIsNotExpectedToBeMissing() {
        ChunkAudits audits = restore(FeatureLevel.NEWEST);
        finish(audits, last(1));

        assertEquals(0, auditEmptyFirstNode(audits).getExpectedMissing());
        assertEquals(0, heartbeatAfterAFailedRead().getExpectedMissing());
    }

    @Test
    void aChunkThatAReaderMissesBeforeTheAuditIsExpectedToBeMissing() {
        ChunkAudits _ = restore(FeatureLevel.NEWEST);

        assertEquals(1, heartbeatAfterAFailedRead().getExpectedMissing());
    }

    @Test
    void theRepliesStaySmallIfANodeHasLostManyChunks() {
        int chunks = 21_000;
        ChunkAudits audits = restore(FeatureLevel.NEWEST, chunks);
        List<Long> kept = List.of(5L, 10_002L, 20_999L);
        List<Long> lost = LongStream.rangeClosed(1, chunks)
                .boxed()
                .filter(id -> !kept.contains(id))
                .toList();

        List<CheckChunksReply> first = auditFirstNode(audits, kept);
        finish(audits, last(1).addAllMissing(lost));
        List<CheckChunksReply> later = auditFirstNode(audits, kept);

        assertEquals(
                List.of(10_000, 10_000, 997),
                first.stream().map(CheckChunksReply::getVerifyCount).toList());
        assertEquals(
                lost,
                first.stream().flatMap(reply -> reply.getVerifyList().stream()).toList());
        assertEquals(
                lost.size(),
                later.stream().mapToInt(CheckChunksReply::getExpectedMissing).sum());
    }

    private static List<CheckChunksReply> auditFirstNode(ChunkAudits audits, List<Long> stored) {
        AuditPages pages = new AuditPages(1, stored.stream().mapToLong(Long::longValue));
        List<CheckChunksReply> replies = new ArrayList<>();
        while (pages.hasNext()) {
            replies.add(pages.next(page -> audits.check(page).join()));
        }
        return replies;
    }

    private static CheckChunksReply auditEmptyFirstNode(ChunkAudits audits) {
        CheckChunksReply reply = audits.check(CheckChunksRequest.newBuilder()
                        .setNodeId(1)
                        .setUpTo(-1)
                        .setConfirms(true)
                        .build())
                .join();
        assertEquals(List.of(CHUNK), reply.getVerifyList());
        return reply;
    }

    private HeartbeatReply heartbeatAfterAFailedRead() {
        HeartbeatReply reply = group.readNow(view -> {
            work.suspect(view, 1, new ChunkId(CHUNK));
            return work.next(view, HeartbeatRequest.newBuilder().setNodeId(1).build(), _ -> false);
        });
        assertEquals(List.of(CHUNK), reply.getVerifyList());
        return reply;
    }

    private void finish(ChunkAudits audits, ConfirmChunksRequest.Builder ofFirstNode) {
        audits.confirm(ofFirstNode.build()).join();
        audits.confirm(last(2).build()).join();
        group.propose(audits.tick().orElseThrow()).join();
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.RELEASE_0_3, FeatureLevel.NEWEST})
    void theIdsOfAnEarlierRestoreAreSkippedWhateverTheClockSays(int level) {
        ChunkAudits audits = restore(level);
        long stored = group.reserveChunkIds(1).join() + 5_000_000_000L;

        audits.check(onSecondNode(stored)).join();

        assertTrue(group.reserveChunkIds(1).join() > stored);
        assertFalse(group.readNow(view -> view.timeline().rollback()).getSuspected());
    }
}
