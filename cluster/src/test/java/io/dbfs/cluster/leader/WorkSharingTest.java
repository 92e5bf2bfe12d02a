package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.CompactPlanner;
import io.dbfs.cluster.task.CopyPlanner;
import io.dbfs.cluster.task.LostChunks;
import io.dbfs.cluster.task.NodeWork;
import io.dbfs.cluster.task.SettlePolicy;
import io.dbfs.cluster.task.VerifyQueue;
import io.dbfs.cluster.task.WorkBackoff;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.CompactTask;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.Extent;
import io.dbfs.proto.HeartbeatReply;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.HostLoad;
import io.dbfs.proto.ListTasksReply;
import io.dbfs.proto.RunningTask;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Which node does background work: four nodes, three replicas, a manual clock. */
class WorkSharingTest {
    private static final int WORKERS = 4;
    private static final HostLoad IDLE = load(0.1, 0.1, 50);
    private static final HostLoad BUSY = load(0.9, 0.1, 50);

    private final AtomicLong nanos = new AtomicLong();
    private final Machine machine = new Machine(3);
    private final NodeMonitor nodes =
            new NodeMonitor(nanos::get, Duration.ofSeconds(3), Duration.ofHours(1), Duration.ofHours(1));
    private final WorkBackoff backoff = new WorkBackoff(nanos::get);
    private final NodeWork work = new NodeWork(
            new CopyPlanner(nodes, backoff, nanos::get),
            new CompactPlanner(nodes, backoff, new SettlePolicy(nodes, InstantSource.system()), nanos::get),
            new VerifyQueue(),
            backoff,
            nanos::get,
            Duration.ofHours(100));
    private long chunks;

    WorkSharingTest() {
        machine.run(LeaderCommands.spread(4, 0));
        try (ContentsView view = machine.view()) {
            nodes.begin(view.nodes());
        }
    }

    @Test
    void aBusyNodeLeavesRepairsToAnIdleOne() {
        write(1, 3, 4);
        for (HostLoad busy : List.of(BUSY, load(0.1, 0.9, 50), load(0.1, 0.1, 5))) {
            beat(2, IDLE, 0);
            assertEquals(List.of(), beat(1, busy, WORKERS));
        }
        assertEquals(List.of(1L), beat(2, IDLE, WORKERS));
    }

    @Test
    void theLoadOfItsOwnCopiesDoesNotMakeANodeBusy() {
        beat(1, IDLE, 0);
        beat(2, IDLE, 0);
        HeartbeatRequest.Builder copying =
                heartbeat(1, BUSY, WORKERS).addRunning(RunningTask.newBuilder().setKind(TaskKind.TASK_REPAIR));
        write(1, 3, 4);
        assertEquals(1, send(copying).getCopiesCount());
        pass(10);
        beat(2, IDLE, 0);
        write(2, 3, 4);
        assertEquals(0, send(copying).getCopiesCount());
    }

    @Test
    void aBusyNodeRepairsAChunkWithOneReplicaLeft() {
        write(1, 3, 4);
        machine.run(LeaderCommands.replicas(3, List.of(), List.of(1L), List.of()));
        beat(2, IDLE, 0);
        assertEquals(List.of(1L), beat(1, BUSY, WORKERS));
    }

    @Test
    void aBusyNodeDoesWhatNoIdleOneCanDo() {
        write(1, 3, 4);
        beat(3, IDLE, 0);
        beat(2, BUSY, 0);
        assertEquals(List.of(1L), beat(1, BUSY, WORKERS));
    }

    @Test
    void aBusyNodeRepairsWhatAnIdleOneFailedToCopy() {
        write(1, 3, 4);
        assertEquals(List.of(1L), beat(2, IDLE, WORKERS));
        try (ContentsView view = machine.view()) {
            work.finished(
                    view,
                    HeartbeatRequest.newBuilder().setNodeId(2).addNotCopied(1).build());
        }
        pass(6);
        beat(2, IDLE, 0);
        assertEquals(List.of(1L), beat(1, BUSY, WORKERS));
    }

    @Test
    void theRepairOfANodeThatFallsSilentIsGivenToAnother() {
        write(1, 3, 4);
        assertEquals(List.of(1L), beat(1, IDLE, WORKERS));
        pass(2);
        assertEquals(List.of(), beat(2, IDLE, WORKERS));
        pass(2);
        assertEquals(List.of(1L), beat(2, IDLE, WORKERS));
    }

    @Test
    void aFileIsCompactedByOneNodeForAsLongAsThatSaysSo() {
        CommitOperation.Builder pieces = CommitOperation.newBuilder().setInode(7);
        for (int i = 0; i < 300; i++) {
            pieces.addExtents(
                    Extent.newBuilder().setOffset(2L * i).setLength(1).setInline(ByteString.copyFrom(new byte[1])));
        }
        machine.commit(pieces);
        assertEquals(List.of(7L), compactions(heartbeat(1, IDLE, WORKERS)));
        HeartbeatRequest.Builder working = heartbeat(1, IDLE, WORKERS)
                .addRunning(RunningTask.newBuilder()
                        .setKind(TaskKind.TASK_COMPACTION)
                        .setInode(7));
        for (int i = 0; i < 60; i++) {
            pass(1);
            assertEquals(List.of(), compactions(working));
            assertEquals(List.of(), compactions(heartbeat(2, IDLE, WORKERS)));
        }
        pass(20);
        assertEquals(List.of(7L), compactions(heartbeat(2, IDLE, WORKERS)));
    }

    private List<Long> compactions(HeartbeatRequest.Builder request) {
        return send(request).getCompactionsList().stream()
                .map(CompactTask::getInode)
                .toList();
    }

    @Test
    void theListOfTasksHasWhatNodesDoAndWhatWaits() {
        write(1, 3, 4);
        write(2, 3, 4);
        beat(1, IDLE, 0);
        nodes.onHeartbeat(HeartbeatRequest.newBuilder()
                .setNodeId(2)
                .addRunning(
                        RunningTask.newBuilder().setKind(TaskKind.TASK_REPAIR).setChunk(2))
                .build());
        ListTasksReply tasks;
        try (ContentsView view = machine.view()) {
            tasks = work.tasks(view, nodes, new LostChunks(node -> false));
        }
        assertEquals(1, tasks.getRunningCount());
        assertEquals("node-2", tasks.getRunning(0).getNode());
        assertEquals(5, tasks.getRunning(0).getInode());
        WaitingTasks repair = WaitingTasks.newBuilder()
                .setKind(TaskKind.TASK_REPAIR)
                .setCount(1)
                .addInodes(5)
                .build();
        assertEquals(List.of(repair), tasks.getWaitingList());
    }

    /** Node 1 stops in pulses, and works for one second in ten. */
    @Test
    void nodesTakeTheWorkOfASlowOne() {
        int alone = repairAll(false);
        int shared = repairAll(true);
        assertTrue(shared * 5 < alone, shared + " s (without sharing: " + alone + " s)");
    }

    /**
     * Returns the seconds in which 240 chunks have been copied from node 4 to the others, each of which copies up to four a second.
     *
     * @param shared whether nodes get work when they ask for it; otherwise each has an equal part of it from the beginning
     */
    private int repairAll(boolean shared) {
        List<List<Long>> parts = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        Set<Long> left = new HashSet<>();
        for (int i = 0; i < 240; i++) {
            write(chunks + 1, 4, i % 3 + 1);
            left.add(chunks);
            parts.get((i + 1) % 3).add(chunks);
        }
        Map<Integer, List<Long>> copying = new TreeMap<>();
        int seconds = 0;
        for (; !left.isEmpty(); seconds++) {
            pass(1);
            for (int node = 1; node <= 3; node++) {
                if (node == 1 && seconds % 10 != 0) {
                    continue;
                }
                List<Long> done = copying.getOrDefault(node, List.of());
                left.removeAll(done);
                machine.run(LeaderCommands.replicas(node, done, List.of(), List.of()));
                List<Long> part = parts.get(node - 1);
                List<Long> next = shared ? beat(node, IDLE, WORKERS) : part.subList(0, Math.min(WORKERS, part.size()));
                copying.put(node, List.copyOf(next));
                part.removeAll(List.copyOf(next));
            }
        }
        return seconds;
    }

    private static HostLoad load(double cpu, double disk, int memoryAvailable) {
        return HostLoad.newBuilder()
                .setCpu(cpu)
                .setDiskBusy(disk)
                .setMemoryTotalBytes(100)
                .setMemoryAvailableBytes(memoryAvailable)
                .build();
    }

    private void pass(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    private void write(long chunk, Integer... on) {
        chunks = chunk;
        machine.commit(CommitOperation.newBuilder()
                .setInode(5)
                .addNewChunks(Machine.chunk(chunk, 10, on))
                .addExtents(Extent.newBuilder()
                        .setOffset(10 * chunk)
                        .setLength(10)
                        .setChunk(ChunkSlice.newBuilder().setChunkId(chunk))));
    }

    private static HeartbeatRequest.Builder heartbeat(int node, HostLoad load, int idleWorkers) {
        return HeartbeatRequest.newBuilder()
                .setNodeId(node)
                .setLoad(load)
                .setUsableFreeBytes(1 << 20)
                .setIdleWorkers(idleWorkers);
    }

    /** Returns the chunks that the node has to copy. */
    private List<Long> beat(int node, HostLoad load, int idleWorkers) {
        return send(heartbeat(node, load, idleWorkers)).getCopiesList().stream()
                .map(CopyTask::getChunk)
                .map(ChunkInfo::getId)
                .toList();
    }

    private HeartbeatReply send(HeartbeatRequest.Builder heartbeat) {
        HeartbeatRequest request = heartbeat.build();
        nodes.onHeartbeat(request);
        try (ContentsView view = machine.view()) {
            return work.next(view, request, chunk -> false);
        }
    }
}
