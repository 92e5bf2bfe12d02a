package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.DomainCount;
import io.dbfs.cluster.contents.state.FailureDomain;
import io.dbfs.cluster.contents.state.ReplicaCounts;
import io.dbfs.cluster.member.Candidate;
import io.dbfs.cluster.member.FillLevels;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.member.WantedClass;
import io.dbfs.common.ChunkId;
import io.dbfs.common.DiskClasses;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsRecord;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assigns under-replicated chunks to nodes that ask for work, the most urgent first. A busy node leaves to idle ones what they can do,
 * except chunks with one replica left. Thread-safe.
 */
public final class CopyPlanner {
    /** A copy that is not reported within this time is assigned to another node. */
    static final long TASK_NANOS = Duration.ofSeconds(60).toNanos();

    /** The number of a node's workers that are reserved for repairs. */
    static final int WORKERS_RESERVED = 2;

    private final NodeMonitor nodes;
    private final LongSupplier nanoClock;
    private final WorkBackoff backoff;
    private final RepairScan waiting = new RepairScan();
    private final RebalancePlanner rebalance;
    private final ChunkScan migrations = ChunkScan.ofAll();

    /** The disk class of a chunk, as of the last scan. */
    private volatile Function<ChunkRecord, DiskClass> wantedClass = chunk -> WantedClass.ANY;

    /** Copies in progress, by chunk. Bounded by the nodes' idle workers. */
    private final Map<ChunkId, Copying> inProgress = new HashMap<>();

    /** Where the next scan of misplaced chunks starts. */
    private long misplacedAfter;
    /** Where the next scan of growing chunks starts. */
    private long growingAfter;

    /**
     * A copy in progress.
     *
     * @param from the node that the chunk is to leave; 0: none, the copy is a repair
     */
    private record Copying(long deadlineNanos, int to, int from) {}

    public CopyPlanner(NodeMonitor nodes, WorkBackoff backoff, LongSupplier nanoClock) {
        this.nodes = nodes;
        this.backoff = backoff;
        this.nanoClock = nanoClock;
        rebalance = new RebalancePlanner(nanoClock);
    }

    /** Assigns up to {@code limit} chunks for a node to copy. */
    synchronized List<CopyTask> plan(ContentsView view, int node, int limit) {
        long now = nanoClock.getAsLong();
        inProgress.values().removeIf(copying -> hasEnded(copying, now));
        if (!hasQueuedChunks(view) && !rebalance.isDue(nodes::fillLevels)) {
            return List.of();
        }
        List<CopyTask> tasks = new ArrayList<>();
        List<Candidate> candidates = nodes.candidates();
        if (limit > 0 && candidates.stream().anyMatch(candidate -> candidate.nodeId() == node)) {
            CopyTargets targets = new CopyTargets(candidates);
            IdleNodes idle = new IdleNodes(nodes.idle(), node);
            waiting.visit(view, chunk -> {
                planRepair(
                        view,
                        node,
                        chunk,
                        tasks,
                        record -> takesMissing(targets, node, record)
                                && (hasFailed(chunk)
                                        || (mayRepair(view, chunk, record, node, targets)
                                                && (isEndangered(record)
                                                        || !idle.take(other -> takesMissing(targets, other, record)
                                                                && isPreferred(targets, other, record))))));
                return tasks.size() < limit && !idle.haveEnough();
            });
            if (tasks.size() < limit) {
                misplacedAfter = planListed(
                        view,
                        node,
                        limit,
                        idle,
                        tasks,
                        visitor -> view.misplaced(misplacedAfter, visitor),
                        (taker, record) ->
                                takesMisplaced(targets, taker, record) && isPreferred(targets, taker, record));
            }
            if (tasks.size() < limit) {
                growingAfter = planListed(
                        view,
                        node,
                        limit,
                        idle,
                        tasks,
                        visitor -> view.growing(growingAfter, visitor),
                        (taker, record) -> targets.hasRoom(taker, length(record))
                                && takesMissing(targets, taker, record)
                                && isPreferred(targets, taker, record));
            }
            if (tasks.isEmpty() && !RebalancePlanner.isRepairDue(view)) {
                planMigrations(view, node, limit - WORKERS_RESERVED, targets, tasks);
            }
            FillLevels levels = nodes.fillLevels();
            if (tasks.isEmpty() && !idle.take(other -> RebalancePlanner.hasMovesTo(levels, other))) {
                planMoves(view, levels, node, limit - WORKERS_RESERVED, targets, tasks);
            }
        }
        return List.copyOf(tasks);
    }

    /** Every disk asks for work each second, so the usual negative answer must not examine all other disks. */
    private boolean hasQueuedChunks(ContentsView view) {
        int most = Math.max(1, ReplicaCounts.most(view.cluster()) - 1);
        return migrations.hasQueued()
                || IntStream.rangeClosed(0, most)
                        .anyMatch(copies -> hasAny(visitor -> view.belowCopies(copies, 0, visitor)))
                || hasAny(visitor -> view.misplaced(0, visitor))
                || hasAny(visitor -> view.growing(0, visitor));
    }

    private static boolean hasAny(Consumer<Predicate<ChunkId>> list) {
        boolean[] found = {false};
        list.accept(chunk -> {
            found[0] = true;
            return false;
        });
        return found[0];
    }

    private void planRepair(
            ContentsView view, int node, ChunkId chunk, List<CopyTask> tasks, Predicate<ChunkRecord> suits) {
        if (needsRepairBy(node, chunk)) {
            task(view, node, chunk, suits).ifPresent(task -> {
                inProgress.put(chunk, new Copying(nanoClock.getAsLong() + TASK_NANOS, node, 0));
                tasks.add(task);
            });
        }
    }

    /**
     * Plans copies of misplaced or growing chunks, which come after under-replicated ones.
     *
     * @return the chunk after which the next request continues, in case none of these suits any node; 0 at the end of the list
     */
    private long planListed(
            ContentsView view,
            int node,
            int limit,
            IdleNodes idle,
            List<CopyTask> tasks,
            Consumer<Predicate<ChunkId>> list,
            BiPredicate<Integer, ChunkRecord> takes) {
        int[] seen = new int[1];
        long[] last = new long[1];
        list.accept(chunk -> {
            planRepair(
                    view,
                    node,
                    chunk,
                    tasks,
                    record -> takes.test(node, record)
                            && (hasFailed(chunk) || !idle.take(other -> takes.test(other, record))));
            if (tasks.size() < limit && !idle.haveEnough() && ++seen[0] < RepairScan.SCAN_MAX) {
                return true;
            }
            last[0] = chunk.value();
            return false;
        });
        return last[0];
    }

    /** Moves from fuller nodes come last: none while a node has to repair anything. */
    private void planMoves(
            ContentsView view, FillLevels levels, int node, int limit, CopyTargets targets, List<CopyTask> tasks) {
        rebalance.plan(view, levels, node, limit, (chunk, from) -> planMove(view, chunk, from, node, targets, tasks));
    }

    /** Continues the search for chunks on the wrong disk class. One thread calls it every second, without blocking heartbeats. */
    public void scanClasses(ContentsView view, Instant now) {
        List<Candidate> candidates = nodes.candidatesAsReported();
        if (!nodes.records().stream()
                .filter(node -> !node.getDisk().getMetadataOnly())
                .map(node -> nodes.diskClass(node.getNodeId()))
                .toList()
                .containsAll(DiskClasses.ALL)) {
            wantedClass = chunk -> WantedClass.ANY;
            migrations.clear();
            return;
        }
        ContentsRecord cluster = view.cluster();
        CopyTargets targets = new CopyTargets(candidates);
        wantedClass = chunk -> WantedClass.of(cluster, chunk, now);
        migrations.tick(view, (chunk, record) -> {
            if (!isSettled(record) || onWrongClass(record).findAny().isEmpty()) {
                return ChunkScan.Need.NOTHING;
            }
            if (takers(targets, record)
                    .anyMatch(to -> migrationSource(record, to).isPresent())) {
                return ChunkScan.Need.MOVE;
            }
            return WantedClass.hasPolicy(cluster, record) ? ChunkScan.Need.SPACE : ChunkScan.Need.NOTHING;
        });
    }

    private void planMigrations(ContentsView view, int node, int limit, CopyTargets targets, List<CopyTask> tasks) {
        for (ChunkId chunk : migrations.next()) {
            if (!isDue(chunk)) {
                migrations.postpone(chunk);
            } else if (tasks.size() < limit) {
                view.chunk(chunk)
                        .filter(record -> takers(targets, record).anyMatch(to -> to == node))
                        .flatMap(record -> migrationSource(record, node))
                        .ifPresent(from -> planMove(view, chunk, from, node, targets, tasks));
            }
        }
    }

    private IntStream takers(CopyTargets targets, ChunkRecord record) {
        return targets.ofClass(wantedClass.apply(record), record.getReplicasList(), length(record))
                .mapToInt(Candidate::nodeId);
    }

    /** A replica on a dead node stays recorded, but does not count. */
    private Stream<Integer> onWrongClass(ChunkRecord record) {
        DiskClass wanted = wantedClass.apply(record);
        return record.getReplicasList().stream()
                .filter(node -> wanted != WantedClass.ANY
                        && nodes.diskClass(node) != wanted
                        && DiskClasses.ALL.contains(nodes.diskClass(node))
                        && nodes.record(node)
                                .filter(known -> known.getState() == NodeState.ACTIVE)
                                .isPresent());
    }

    private Optional<Integer> migrationSource(ChunkRecord record, int to) {
        return onWrongClass(record).filter(from -> mayMove(record, from, to)).findFirst();
    }

    /** An endangered chunk goes to any class, but a nearly full disk still leaves it to another one. */
    private boolean mayRepair(ContentsView view, ChunkId chunk, ChunkRecord record, int node, CopyTargets targets) {
        return isPreferred(targets, node, record)
                || (isEndangered(record) && targets.hasHeadroom(node))
                // A node that still has to delete its replica cannot take the chunk.
                || isPreferred(targets.without(other -> other != node && view.drops(other, chunk)), node, record);
    }

    private boolean isPreferred(CopyTargets targets, int node, ChunkRecord record) {
        return !targets.leavesToPreferred(
                node, wantedClass.apply(record), record.getReplicasList(), domains(record), length(record));
    }

    ChunkScan.Backlog migrations() {
        return migrations.backlog();
    }

    /** Returns the number of chunks that cannot move to the disk class of their policy. */
    public long overflowed() {
        return migrations.overflowed();
    }

    /** Returns whether the move was assigned. */
    private boolean planMove(
            ContentsView view, ChunkId chunk, int from, int node, CopyTargets targets, List<CopyTask> tasks) {
        Optional<CopyTask> task = !inProgress.containsKey(chunk) && isDue(chunk)
                ? task(
                        view,
                        node,
                        chunk,
                        record -> targets.hasRoom(node, length(record)) && mayMove(record, from, node))
                : Optional.empty();
        task.ifPresent(found -> {
            inProgress.put(chunk, new Copying(nanoClock.getAsLong() + TASK_NANOS, node, from));
            tasks.add(found.toBuilder().setBackground(true).build());
        });
        return task.isPresent();
    }

    private static boolean isSettled(ChunkRecord record) {
        return record.getStripesCount() == 0
                && record.getWaitsAt() == 0
                && !record.getMisplaced()
                && !record.getGrowing();
    }

    /** Whether a chunk has all of its replicas, and is in as many zones and on as many hosts after the move as before. */
    private boolean mayMove(ChunkRecord record, int from, int to) {
        if (!isSettled(record) || !WholeReplicas.isWholeOn(record, from)) {
            return false;
        }
        List<Integer> after = new ArrayList<>(record.getReplicasList());
        after.remove(Integer.valueOf(from));
        after.add(to);
        return DomainCount.of(domains(record, after)).covers(DomainCount.of(domains(record)));
    }

    /** The nodes whose replica is dropped first when these chunks have one more than needed. */
    synchronized List<Integer> dropFirst(List<Long> copied) {
        List<Integer> left = copied.stream()
                .map(chunk -> inProgress.get(new ChunkId(chunk)))
                .filter(copying -> copying != null && copying.from() != 0)
                .map(Copying::from)
                .distinct()
                .toList();
        return left.isEmpty() ? nodes.shortOfSpace() : left;
    }

    /** Whether no repair of the chunk is in progress. A move to another node, which may wait for bandwidth, does not delay one. */
    private boolean needsRepairBy(int node, ChunkId chunk) {
        Copying copying = inProgress.get(chunk);
        return isDue(chunk) && (copying == null || (copying.from() != 0 && copying.to() != node));
    }

    private boolean isDue(ChunkId chunk) {
        return backoff.isDue(WorkBackoff.Work.copy(chunk));
    }

    /** Whether a copy has timed out. A repair is also withdrawn from an unreachable node. */
    private boolean hasEnded(Copying copying, long nowNanos) {
        return copying.deadlineNanos() - nowNanos < 0
                || (copying.from() == 0 && nodes.health(copying.to()) != Health.HEALTHY);
    }

    /** An idle node may not reach the source, and a busy one may. */
    private boolean hasFailed(ChunkId chunk) {
        return backoff.failures(WorkBackoff.Work.copy(chunk)) > 0;
    }

    /** Whether one more failure would lose the chunk. */
    private static boolean isEndangered(ChunkRecord record) {
        return record.getWaitsAt() == 1 || record.getWaitsAt() == 2;
    }

    private boolean takesMissing(CopyTargets targets, int node, ChunkRecord record) {
        Set<Integer> holders = new HashSet<>(record.getReplicasList());
        record.getDamagedList().forEach(holders::remove);
        return lacksWholeCopy(record, node) && targets.takesMissing(node, holders, domains(record), length(record));
    }

    private boolean takesMisplaced(CopyTargets targets, int node, ChunkRecord record) {
        return lacksWholeCopy(record, node) && targets.takesMisplaced(node, domains(record), length(record));
    }

    private static long length(ChunkRecord record) {
        return Integer.toUnsignedLong(record.getLength());
    }

    /** Returns the failure domains of the replicas that count. */
    private List<FailureDomain> domains(ChunkRecord record) {
        return domains(record, record.getReplicasList());
    }

    private List<FailureDomain> domains(ChunkRecord record, List<Integer> replicas) {
        return replicas.stream()
                .filter(node -> !record.getDamagedList().contains(node))
                .map(nodes::record)
                .flatMap(Optional::stream)
                .filter(node -> node.getState() == NodeState.ACTIVE)
                .map(FailureDomain::of)
                .toList();
    }

    /** Extends the time of a move that its node reports as running, because moves wait for bandwidth. */
    synchronized void renewMove(ChunkId chunk, int node) {
        Copying move = inProgress.get(chunk);
        if (move != null && move.to() == node && move.from() != 0) {
            inProgress.put(chunk, new Copying(nanoClock.getAsLong() + TASK_NANOS, node, move.from()));
        }
    }

    /** A copy has ended, successfully or not. */
    synchronized void finished(ChunkId chunk) {
        inProgress.remove(chunk);
        migrations.finished(chunk);
    }

    /** Whether nodes are being filled from fuller ones. */
    public synchronized boolean rebalances() {
        return rebalance.isActive();
    }

    public synchronized void clear() {
        inProgress.clear();
        growingAfter = 0;
        misplacedAfter = 0;
        waiting.clear();
        rebalance.clear();
        migrations.clear();
    }

    private Optional<CopyTask> task(ContentsView view, int node, ChunkId chunk, Predicate<ChunkRecord> suits) {
        return view.chunk(chunk)
                .filter(record ->
                        record.getStripesCount() == 0 && lacksWholeCopy(record, node) && !view.drops(node, chunk))
                .filter(this::hasSource)
                .filter(suits)
                .map(record -> {
                    ChunkInfo info = nodes.chunk(chunk, record.getLength(), WholeReplicas.wholeFirst(record))
                            .setChecksum(record.getChecksum())
                            .build();
                    return CopyTask.newBuilder()
                            .setChunk(info)
                            .addAllSources(nodes.addresses(info.getReplicasList()))
                            .setFailures(backoff.failures(WorkBackoff.Work.copy(chunk)))
                            .build();
                });
    }

    /** Whether the node may copy the chunk: it has no replica, or a damaged one, which is replaced in place. */
    private static boolean lacksWholeCopy(ChunkRecord record, int node) {
        return !record.getReplicasList().contains(node)
                || record.getDamagedList().contains(node);
    }

    private boolean hasSource(ChunkRecord record) {
        return record.getReplicasList().stream().anyMatch(node -> nodes.health(node) != Health.DEAD);
    }
}
