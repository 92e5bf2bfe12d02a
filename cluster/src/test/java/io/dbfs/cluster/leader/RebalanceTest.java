package io.dbfs.cluster.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import io.dbfs.common.ChunkId;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.Extent;
import io.dbfs.proto.HeartbeatReply;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.TaskKind;
import io.dbfs.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** Four nodes, two replicas, a manual clock; each node completes its tasks by the next heartbeat. */
class RebalanceTest {
    private static final int LENGTH = 1 << 20;
    private static final int NODES = 4;

    private final AtomicLong nanos = new AtomicLong();
    private final Machine machine = new Machine();
    private final NodeMonitor nodes =
            new NodeMonitor(nanos::get, Duration.ofHours(100), Duration.ofHours(100), Duration.ofHours(100));
    private final WorkBackoff backoff = new WorkBackoff(nanos::get);
    private final CopyPlanner planner = new CopyPlanner(nodes, backoff, nanos::get);
    private final NodeWork work = new NodeWork(
            planner,
            new CompactPlanner(nodes, backoff, new SettlePolicy(nodes, InstantSource.system()), nanos::get),
            new VerifyQueue(),
            backoff,
            nanos::get,
            Duration.ofHours(100));

    private final Map<Integer, Disk> disks = new TreeMap<>();
    private final List<Long> assigned = new ArrayList<>();
    private long chunks;
    /** Whether copies are never done. */
    private boolean stuck;
    /** A chunk that has lost a replica; 0: none. */
    private long damaged;

    /** A node's disk, and what its next heartbeat reports. */
    private static final class Disk {
        private final Set<Long> stored = new HashSet<>();
        private final List<Long> copied = new ArrayList<>();
        private final List<Long> dropped = new ArrayList<>();
        private int capacity = 250;
        private DiskClass diskClass = DiskClass.DISK_SSD;

        double share() {
            return (double) stored.size() / capacity;
        }
    }

    @BeforeEach
    void fourNodes() {
        machine.run(LeaderCommands.spread(NODES, 0));
        for (int node = 1; node <= NODES; node++) {
            disks.put(node, new Disk());
        }
        refreshNodes();
    }

    private void refreshNodes() {
        try (ContentsView view = machine.view()) {
            nodes.begin(view.nodes());
        }
    }

    @Test
    void anEmptyNodeFillsUntilAllAreAboutEquallyFullAndThenNothingMoves() {
        fillThreeNodes(300);
        int moves = run(200);
        assertTrue(difference() <= 0.1, () -> "shares: " + shares());
        // The new node's part is 150.
        assertTrue(moves >= 125 && moves <= 160, "moves: " + moves);
        assertEquals(0, run(100));
    }

    @Test
    void aSmallDifferenceIsLeftAlone() {
        fillThreeNodes(30);
        assertEquals(0, run(100));
    }

    @Test
    void aSmallNodeIsFilledByItsShareOfSpace() {
        disk(4).capacity = 40;
        fillThreeNodes(225);
        assertTrue(run(200) > 0);
        assertTrue(difference() <= 0.1, () -> "shares: " + shares());
        assertEquals(0, run(100));
    }

    @Test
    void nothingMovesWhileAChunkWaitsForItsRepair() {
        fillThreeNodes(300);
        damaged = 1;
        machine.run(LeaderCommands.replicas(2, List.of(), List.of(damaged), List.of()));
        stuck = true;
        assertEquals(1, run(50), "the repair alone");
        stuck = false;
        assertTrue(run(200) > 100);
    }

    @Test
    void aMoveThatHangsDoesNotDelayTheRepairOfItsChunk() {
        damageAChunkWhoseMoveHangs();
        assertEquals(1, run(1));
        assertEquals(List.of(damaged), assigned);
    }

    @Test
    void aMoveThatItsNodeDoesNotReportStopsBlockingTheRepair() {
        damageAChunkWhoseMoveHangs();
        for (int node = 1; node < NODES; node++) {
            machine.run(LeaderCommands.drain(node));
        }
        refreshNodes();

        assertTrue(run(70) > 0);
        assertTrue(assigned.contains(damaged));
    }

    private void damageAChunkWhoseMoveHangs() {
        fillThreeNodes(300);
        stuck = true;
        // The nodes report their usage in the first second.
        assertTrue(run(2) > 0);
        damaged = assigned.get(0);
        assigned.clear();
        machine.run(LeaderCommands.replicas(holderOf(damaged), List.of(), List.of(damaged), List.of()));
    }

    private int holderOf(long chunk) {
        return disks.entrySet().stream()
                .filter(disk -> disk.getValue().stored.contains(chunk))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
    }

    /** No chunk may wander forever where zones and sizes keep the nodes from being equally full. */
    @RepeatedTest(10)
    void whateverTheZonesAndSizesMovesComeToAnEnd(RepetitionInfo repetition) {
        long seed = Seeds.ofRound(repetition.getCurrentRepetition());
        SplittableRandom random = new SplittableRandom(seed);
        for (int node = 1; node <= NODES; node++) {
            disk(node).capacity = random.nextInt(150, 1000);
            machine.run(LeaderCommands.zone(node, random.nextBoolean() ? "x" : "y"));
        }
        refreshNodes();
        machine.run(LeaderCommands.spread(NODES, random.nextInt(3)));
        for (int i = 0; i < 120; i++) {
            int first = random.nextInt(1, NODES);
            write(first, random.nextInt(first + 1, NODES + 1));
        }
        int moves = run(150);
        assertEquals(0, run(50), () -> "seed " + seed + ", after " + moves + " moves: " + shares());
    }

    @Test
    void chunksMoveToTheirClassAndToAnotherOneWithAge() {
        useTwoClasses(DiskPolicy.newBuilder()
                .setDiskClass(DiskClass.DISK_SSD)
                .setLaterClass(DiskClass.DISK_HDD)
                .setLaterAfterSeconds(100));
        assertEquals(40, run(90));
        assertEquals(List.of(60, 60, 0, 0), stored());
        assertEquals(120, run(90));
        assertEquals(List.of(0, 0, 60, 60), stored());
        assertEquals(0, planner.overflowed());
    }

    @Test
    void migrationsAreListedAsTasks() {
        useTwoClasses(DiskPolicy.newBuilder().setDiskClass(DiskClass.DISK_SSD));
        stuck = true;
        assertTrue(run(5) > 0);

        try (ContentsView view = machine.view()) {
            assertTrue(work.tasks(view, nodes, new LostChunks(node -> false)).getWaitingList().stream()
                    .anyMatch(tasks -> tasks.getKind() == TaskKind.TASK_MIGRATE && tasks.getCount() == 40));
        }
    }

    @Test
    void readersLearnWhichReplicasAreSlowerThanAnother() {
        useTwoClasses(DiskPolicy.newBuilder());
        run(1);

        assertEquals(
                List.of(3), nodes.chunk(new ChunkId(2), LENGTH, List.of(3, 2)).getSlowReplicasList());
        assertEquals(
                List.of(), nodes.chunk(new ChunkId(2), LENGTH, List.of(3, 4)).getSlowReplicasList());
    }

    @Test
    void aFullClassOverflowsAndWithholdsNoRepair() {
        disk(1).capacity = 45;
        useTwoClasses(DiskPolicy.newBuilder().setDiskClass(DiskClass.DISK_SSD));
        assertTrue(run(50) >= 20);
        assertEquals(0, run(50));
        assertEquals(20, planner.overflowed());

        damaged = 1;
        machine.run(LeaderCommands.replicas(1, List.of(), List.of(damaged), List.of()));
        assertEquals(1, run(5));
        damaged = 0;
        disk(1).capacity = 250;
        assertTrue(run(50) >= 20);
        assertEquals(List.of(60, 60, 0, 0), stored());
        assertEquals(0, planner.overflowed());
    }

    @Test
    void aRepairDoesNotFillASmallDiskWhileOthersHaveRoom() {
        disk(1).capacity = 45;
        useTwoClasses(DiskPolicy.newBuilder());
        disk(2).capacity = 45;
        disk(4).capacity = 1_000_000;
        assertEquals(0, run(5));

        damaged = 2;
        machine.run(LeaderCommands.replicas(3, List.of(), List.of(damaged), List.of()));
        assertEquals(1, run(5));
        assertFalse(disk(1).stored.contains(damaged));
    }

    private void useTwoClasses(DiskPolicy.Builder policy) {
        for (int node = 3; node <= NODES; node++) {
            disk(node).diskClass = DiskClass.DISK_HDD;
            disk(node).capacity = 10_000;
        }
        machine.run(ContentsCommand.newBuilder().setSetDiskPolicy(policy).build());
        fillThreeNodes(60);
    }

    private List<Integer> stored() {
        return disks.values().stream().map(disk -> disk.stored.size()).toList();
    }

    private void fillThreeNodes(int count) {
        for (int i = 0; i < count; i++) {
            int first = i % 3 + 1;
            write(first, first % 3 + 1);
        }
    }

    private Disk disk(int node) {
        return Objects.requireNonNull(disks.get(node));
    }

    private void write(Integer... on) {
        long chunk = ++chunks;
        machine.commit(CommitOperation.newBuilder()
                .setInode(5)
                .addNewChunks(Machine.chunk(chunk, LENGTH, on))
                .addExtents(Extent.newBuilder()
                        .setOffset(LENGTH * chunk)
                        .setLength(LENGTH)
                        .setChunk(ChunkSlice.newBuilder().setChunkId(chunk))));
        for (int node : on) {
            disk(node).stored.add(chunk);
        }
    }

    /** Lets some seconds pass; returns the number of copies that were assigned. */
    private int run(int seconds) {
        int copies = 0;
        for (int second = 0; second < seconds; second++) {
            nanos.addAndGet(Duration.ofSeconds(1).toNanos());
            for (int node = 1; node <= NODES; node++) {
                copies += beat(node, disk(node));
            }
            try (ContentsView view = machine.view()) {
                planner.scanClasses(
                        view,
                        Instant.ofEpochSecond(
                                        view.chunk(new ChunkId(1)).orElseThrow().getCreatedSeconds())
                                .plusNanos(nanos.get()));
            }
            checkCopies();
        }
        return copies;
    }

    /** As the leader does with a heartbeat. */
    private int beat(int node, Disk disk) {
        HeartbeatRequest request = HeartbeatRequest.newBuilder()
                .setNodeId(node)
                .setChunkBytes((long) LENGTH * disk.stored.size())
                .setUsableFreeBytes((long) LENGTH * (disk.capacity - disk.stored.size()))
                .setIdleWorkers(4)
                .setDisk(DiskFacts.newBuilder().setDiskClass(disk.diskClass))
                .addAllCopied(disk.copied)
                .build();
        nodes.onHeartbeat(request);
        machine.run(LeaderCommands.dropped(node, disk.dropped));
        machine.run(LeaderCommands.replicas(request, work.dropFirst(request)));
        disk.copied.clear();
        disk.dropped.clear();
        HeartbeatReply reply;
        try (ContentsView view = machine.view()) {
            work.finished(view, request);
            reply = work.next(view, request, chunk -> false);
        }
        reply.getCopiesList().forEach(task -> assigned.add(task.getChunk().getId()));
        for (CopyTask task : stuck ? List.<CopyTask>of() : reply.getCopiesList()) {
            disk.stored.add(task.getChunk().getId());
            disk.copied.add(task.getChunk().getId());
        }
        disk.stored.removeAll(Set.copyOf(reply.getDropsList()));
        disk.dropped.addAll(reply.getDropsList());
        return reply.getCopiesCount();
    }

    /** What the records name is stored, and enough of it. */
    private void checkCopies() {
        try (ContentsView view = machine.view()) {
            for (long chunk = 1; chunk <= chunks; chunk++) {
                long id = chunk;
                List<Integer> replicas =
                        view.chunk(new ChunkId(id)).orElseThrow().getReplicasList();
                assertTrue(replicas.size() >= 2 || id == damaged, "replicas of " + id + ": " + replicas);
                assertTrue(replicas.stream().allMatch(node -> disk(node).stored.contains(id)));
            }
        }
    }

    private double difference() {
        return shares().stream().max(Double::compare).orElseThrow()
                - shares().stream().min(Double::compare).orElseThrow();
    }

    private List<Double> shares() {
        return disks.values().stream().map(Disk::share).toList();
    }
}
