package io.dbfs.cluster.task;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.EncodedHealth;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.cluster.task.ChunkScan.Need;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.ShardIds;
import io.dbfs.machine.ReservedIds;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.Health;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.KeepLayouts;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Shard;
import io.dbfs.proto.TaskKind;
import io.dbfs.proto.WaitingTasks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the chunks to encode, repair, move or decode, and assigns them to nodes that ask for work. Thread-safe. */
public final class ErasurePlanner {
    private static final int KEPT_MAX = 1000;

    private final NodeMonitor nodes;
    private final WorkBackoff backoff;
    private final ReservedIds ids;
    private final LongSupplier nanoClock;
    private final ChunkScan all = ChunkScan.ofAll();
    /** The most urgent first. */
    private final List<ChunkScan> degraded = IntStream.rangeClosed(0, ErasureShape.PARITY_MAX)
            .map(EncodedHealth::rank)
            .mapToObj(ChunkScan::ofDegraded)
            .toList();
    /** The work that the last tick has found, the most urgent first. Bounded by the queues of the scans. */
    private final Map<ChunkId, Ready> ready = new LinkedHashMap<>();
    /** Bounded by the nodes' workers. */
    private final Map<ChunkId, Assigned> assigned = new HashMap<>();

    /** A step, which is valid while the chunk has this record, and the nodes to which it is offered. */
    private record Ready(ChunkRecord record, ErasureStep.Write step, List<Integer> workers) {}

    private record Assigned(int node, long deadlineNanos) {}

    public ErasurePlanner(NodeMonitor nodes, WorkBackoff backoff, ReservedIds ids, LongSupplier nanoClock) {
        this.nodes = nodes;
        this.backoff = backoff;
        this.ids = ids;
        this.nanoClock = nanoClock;
    }

    /**
     * Continues the search, and returns the command that completes conversions. One thread calls it every second, without blocking heartbeats.
     *
     * @param isAudited whether a node has reported the files that it lacked at its last start
     */
    public Optional<ContentsCommand> tick(ContentsView view, Instant now, boolean rebalances, IntPredicate isAudited) {
        if (!view.cluster().getErasureUsed() || view.timeline().rollback().getAuditing()) {
            clear();
            return Optional.empty();
        }
        Set<Integer> responding =
                nodes.reports().stream().map(HeartbeatRequest::getNodeId).collect(Collectors.toSet());
        ErasureRules rules = new ErasureRules(
                view.cluster(),
                now,
                new ShardTargets(nodes, rebalances),
                responding::contains,
                node -> responding.contains(node) && isAudited.test(node));
        Search search = new Search(rules, running());
        degraded.forEach(scan -> scan.tick(
                view, (chunk, record) -> record.getStripesCount() == 0 ? Need.NOTHING : search.need(chunk, record)));
        all.tick(view, search::need);
        synchronized (this) {
            ready.clear();
            ready.putAll(search.found);
        }
        return search.kept.getLayoutsCount() == 0
                ? Optional.empty()
                : Optional.of(
                        ContentsCommand.newBuilder().setKeepLayouts(search.kept).build());
    }

    /** The results of one tick. */
    private final class Search {
        private final ErasureRules rules;
        private final Map<ChunkId, Need> needs = new HashMap<>();
        private final Map<ChunkId, Ready> found = new LinkedHashMap<>();
        private final KeepLayouts.Builder kept = KeepLayouts.newBuilder();

        Search(ErasureRules rules, Set<ChunkId> running) {
            this.rules = rules;
            running.forEach(chunk -> needs.put(chunk, Need.MOVE));
        }

        Need need(ChunkId chunk, ChunkRecord record) {
            return needs.computeIfAbsent(chunk, unseen -> evaluate(chunk, record));
        }

        private Need evaluate(ChunkId chunk, ChunkRecord record) {
            ErasureStep step = rules.next(chunk, record);
            if (step instanceof ErasureStep.Idle idle) {
                return idle == ErasureStep.Idle.BLOCKED ? Need.SPACE : Need.NOTHING;
            }
            if (step instanceof ErasureStep.Write write) {
                if (!backoff.isDue(WorkBackoff.Work.copy(chunk))) {
                    return Need.SPACE;
                }
                found.put(chunk, new Ready(record, write, nearest(write.workers(), record)));
            } else if (step instanceof ErasureStep.Keep keep && kept.getLayoutsCount() < KEPT_MAX) {
                kept.addLayoutsBuilder()
                        .setChunkId(chunk.value())
                        .addAllShardIds(keep.shards().stream().map(Shard::getId).toList());
            }
            return Need.MOVE;
        }
    }

    /** Prefers the workers whose process has a replica, because they read it without the network. */
    private List<Integer> nearest(List<Integer> workers, ChunkRecord record) {
        List<String> holders = nodes.addresses(record.getReplicasList()).stream()
                .map(NodeAddress::getAddress)
                .toList();
        List<Integer> near = nodes.addresses(workers).stream()
                .filter(worker -> holders.contains(worker.getAddress()))
                .map(NodeAddress::getNodeId)
                .toList();
        return near.isEmpty() ? workers : near;
    }

    private synchronized Set<ChunkId> running() {
        long now = nanoClock.getAsLong();
        assigned.values()
                .removeIf(task -> task.deadlineNanos() - now < 0 || nodes.health(task.node()) != Health.HEALTHY);
        return Set.copyOf(assigned.keySet());
    }

    /** Processes a heartbeat, and assigns tasks to at most {@code idle} workers of its node. */
    public synchronized List<CopyTask> plan(ContentsView view, HeartbeatRequest report, int idle) {
        int node = report.getNodeId();
        Assigned renewed = new Assigned(node, nanoClock.getAsLong() + CopyPlanner.TASK_NANOS);
        report.getRunningList()
                .forEach(task -> assigned.computeIfPresent(
                        new ChunkId(task.getChunk()), (chunk, known) -> known.node() == node ? renewed : known));
        Stream.concat(report.getCopiedList().stream(), report.getNotCopiedList().stream())
                .map(ChunkId::new)
                .forEach(assigned::remove);
        List<CopyTask> tasks = new ArrayList<>();
        for (Iterator<Map.Entry<ChunkId, Ready>> waiting = ready.entrySet().iterator();
                waiting.hasNext() && tasks.size() < idle; ) {
            Map.Entry<ChunkId, Ready> next = waiting.next();
            ChunkId chunk = next.getKey();
            ErasureStep.Write step = next.getValue().step();
            if (next.getValue().workers().contains(node)
                    && !assigned.containsKey(chunk)
                    && (step.kind() == TaskKind.TASK_REPAIR || tasks.size() < idle - CopyPlanner.WORKERS_RESERVED)) {
                Optional<ChunkRecord> record = view.chunk(chunk)
                        .filter(next.getValue().record()::equals)
                        .filter(current -> step.shards().isPresent() || !view.drops(node, chunk));
                if (record.isPresent()) {
                    CompletableFuture<Long> firstId = ids.take(step.workers().size());
                    if (!firstId.isDone() || firstId.isCompletedExceptionally()) {
                        // A later heartbeat finds the IDs reserved.
                        break;
                    }
                    tasks.add(task(chunk, record.get(), step, firstId.join()));
                    assigned.put(chunk, renewed);
                }
                waiting.remove();
            }
        }
        return tasks;
    }

    private CopyTask task(ChunkId chunk, ChunkRecord record, ErasureStep.Write step, long firstId) {
        ChunkInfo.Builder source = ChunkLocations.of(nodes, chunk, record).setChecksum(record.getChecksum());
        CopyTask.Builder task = CopyTask.newBuilder()
                .setChunk(source)
                .addAllSources(nodes.addresses(source.getReplicasList()))
                .setKind(step.kind())
                .setBackground(step.kind() != TaskKind.TASK_REPAIR)
                .setFailures(backoff.failures(WorkBackoff.Work.copy(chunk)));
        step.shards().ifPresent(stripe -> {
            task.setWrite(stripe).addAllTargets(nodes.addresses(step.workers()));
            for (int at = 0; at < stripe.getShardsCount(); at++) {
                task.getWriteBuilder().getShardsBuilder(at).setId(ShardIds.of(firstId + at));
            }
        });
        return task.build();
    }

    /** Ends a task whose shards have been recorded. */
    public synchronized void written(ChunkId chunk) {
        assigned.remove(chunk);
        var _ = backoff.succeeded(WorkBackoff.Work.copy(chunk));
    }

    /** Returns the number of chunks that cannot get the layout of their policy. */
    public long blocked() {
        return all.overflowed();
    }

    /** Lists the queued conversions. Repairs and moves are listed with those of replicas. */
    public synchronized List<WaitingTasks> waiting() {
        List<WaitingTasks> waiting = new ArrayList<>();
        for (TaskKind kind : List.of(TaskKind.TASK_ENCODE, TaskKind.TASK_DECODE)) {
            List<ChunkRecord> chunks = ready.values().stream()
                    .filter(work -> work.step().kind() == kind)
                    .map(Ready::record)
                    .toList();
            if (!chunks.isEmpty()) {
                waiting.add(WaitingTasks.newBuilder()
                        .setKind(kind)
                        .setCount(chunks.size())
                        .setMore(all.backlog().isPartial())
                        .setBytes(chunks.stream()
                                .mapToLong(ChunkRecord::getLength)
                                .sum())
                        .addAllInodes(chunks.stream()
                                .map(ChunkRecord::getInode)
                                .distinct()
                                .limit(TaskList.FILES_MAX)
                                .toList())
                        .build());
            }
        }
        return waiting;
    }

    public synchronized void clear() {
        all.clear();
        degraded.forEach(ChunkScan::clear);
        ready.clear();
        assigned.clear();
    }
}
