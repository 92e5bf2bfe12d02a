package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cluster.contents.Machine;
import io.dbfs.cluster.contents.state.ContentsTables.NodeChunk;
import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.cluster.member.NodeMonitor;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.common.Refusals;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.ReservedIds;
import io.dbfs.proto.AddShardsRequest;
import io.dbfs.proto.ChunkRecord;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.CommitOperation;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.ContentsOperation;
import io.dbfs.proto.CopyTask;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskFacts;
import io.dbfs.proto.DropOperation;
import io.dbfs.proto.ErasurePolicy;
import io.dbfs.proto.Extent;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.JoinRequest;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.Shard;
import io.dbfs.proto.ShardLabel;
import io.dbfs.proto.Stripe;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The state machine and the erasure planner with simulated disks, two on each host. Each file has one chunk, whose ID is its inode. */
final class ErasureCluster {
    static final int LENGTH = 12 << 16;

    final Machine machine = new Machine();
    /** The shards that are really on the disks, by ID. */
    final Map<Long, ShardLabel> shards = new TreeMap<>();

    final Set<NodeChunk> replicas = new HashSet<>();
    final Set<Integer> silent = new HashSet<>();
    final Set<Integer> unaudited = new HashSet<>();
    final Set<Long> files = new TreeSet<>();
    final Map<Integer, Long> freeBytes = new HashMap<>();
    final Set<Integer> hardDisks = new HashSet<>();
    final ErasurePlanner planner;
    /** Commands and steps of tasks that have been started. */
    final List<Runnable> pending = new ArrayList<>();

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong nextId = new AtomicLong(1_000_000);
    final NodeMonitor nodes =
            new NodeMonitor(nanos::get, Duration.ofSeconds(3), Duration.ofSeconds(30), Duration.ofMinutes(10));
    private final int disks;

    ErasureCluster(int hosts) {
        disks = 2 * hosts;
        machine.raise(FeatureLevel.RELEASE_0_4);
        for (int node = 1; node <= disks; node++) {
            String name = "node-" + node;
            run(LeaderCommands.join(JoinRequest.newBuilder()
                    .setName(name)
                    .setAddress(name + ":1")
                    .setRaftAddress(name + ":2")
                    .setHost("host" + host(node))
                    .build()));
        }
        run(LeaderCommands.spread(hosts, 0));
        planner = new ErasurePlanner(
                nodes,
                new WorkBackoff(nanos::get),
                new ReservedIds(100, count -> CompletableFuture.completedFuture(nextId.getAndAdd(count))),
                nanos::get);
    }

    static int host(int node) {
        return (node + 1) / 2;
    }

    void run(ContentsCommand command) {
        Refusals.check(machine.run(command).getRefusal());
    }

    <T> T read(Function<ContentsView, T> query) {
        try (ContentsView view = machine.view()) {
            return query.apply(view);
        }
    }

    ChunkRecord record(long file) {
        return read(view -> view.chunk(new ChunkId(file)).orElseThrow());
    }

    void write(long file) {
        Refusals.check(machine.commit(CommitOperation.newBuilder()
                        .setInode(file)
                        .addNewChunks(Machine.chunk(file, LENGTH, 1, 3))
                        .addExtents(Extent.newBuilder()
                                .setLength(LENGTH)
                                .setChunk(ChunkSlice.newBuilder().setChunkId(file))))
                .getRefusal());
        Stream.of(1, 3).forEach(node -> replicas.add(new NodeChunk(node, new ChunkId(file))));
        files.add(file);
    }

    void delete(long file) {
        Refusals.check(machine.run(ContentsOperation.newBuilder()
                        .setDrop(DropOperation.newBuilder().addInodes(file))
                        .build())
                .getRefusal());
        files.remove(file);
    }

    void setPolicy(String shape) {
        run(ContentsCommand.newBuilder()
                .setSetErasurePolicy(ErasureShape.parse(shape)
                        .map(known -> known.after(1))
                        .orElse(ErasurePolicy.getDefaultInstance()))
                .build());
    }

    void setState(int node, NodeState state) {
        run(LeaderCommands.setState(node, state));
        List<ChunkId> held = new ArrayList<>();
        try (ContentsView view = machine.view()) {
            view.chunksOn(node, 0, held::add);
        }
        run(LeaderCommands.refresh(held, List.of()));
    }

    /** Lets one second pass. Work is only started. */
    void tick() {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        try (ContentsView view = machine.view()) {
            nodes.update(view.nodes());
            List<HeartbeatRequest> reports = IntStream.rangeClosed(1, disks)
                    .filter(node -> !silent.contains(node))
                    .mapToObj(node -> report(node).build())
                    .toList();
            reports.forEach(nodes::onHeartbeat);
            planner.tick(
                            view,
                            Instant.EPOCH.plusNanos(nanos.get()),
                            /* rebalances= */ true,
                            node -> !unaudited.contains(node))
                    .ifPresent(command -> pending.add(() -> run(command)));
            for (HeartbeatRequest report : reports) {
                planner.plan(view, report, 4).forEach(task -> start(report.getNodeId(), task));
                drop(view, report.getNodeId());
            }
        }
    }

    private HeartbeatRequest.Builder report(int node) {
        return HeartbeatRequest.newBuilder()
                .setNodeId(node)
                .setChunkBytes(1 << 20)
                .setUsableFreeBytes(freeBytes.getOrDefault(node, 1L << 30))
                .setDisk(DiskFacts.newBuilder()
                        .setDiskClass(hardDisks.contains(node) ? DiskClass.DISK_HDD : DiskClass.DISK_SSD));
    }

    private void drop(ContentsView view, int node) {
        view.drops(node, file -> {
            shards.remove(file.value());
            replicas.remove(new NodeChunk(node, file));
            run(LeaderCommands.dropped(node, List.of(file.value())));
            return true;
        });
    }

    private void start(int node, CopyTask task) {
        long chunk = task.getChunk().getId();
        if (!task.hasWrite()) {
            pending.add(() -> {
                replicas.add(new NodeChunk(node, new ChunkId(chunk)));
                HeartbeatRequest report = report(node).addCopied(chunk).build();
                run(LeaderCommands.replicas(report, List.of()));
                assertEquals(List.of(), read(view -> planner.plan(view, report, 0)));
            });
            return;
        }
        Stripe stripe = task.getWrite().toBuilder()
                .clearChecksums()
                .addAllChecksums(
                        Collections.nCopies(ErasureShape.of(task.getWrite()).shards(), 1))
                .build();
        pending.add(() -> seal(
                ShardLabel.newBuilder()
                        .setChunkId(chunk)
                        .setChunkLength(LENGTH)
                        .setStripe(stripe)
                        .build(),
                0));
    }

    /** Stores one shard in each step, and then reports all of them. */
    private void seal(ShardLabel all, int at) {
        if (at == all.getStripe().getShardsCount()) {
            run(ContentsCommand.newBuilder()
                    .setAddShards(AddShardsRequest.newBuilder().addLabels(all))
                    .build());
            planner.written(new ChunkId(all.getChunkId()));
            return;
        }
        Shard shard = all.getStripe().getShards(at);
        shards.put(
                shard.getId(),
                all.toBuilder()
                        .setStripe(all.getStripe().toBuilder().clearShards().addShards(shard))
                        .build());
        pending.add(() -> seal(all, at + 1));
    }

    void audit() {
        run(ContentsCommand.newBuilder()
                .setAddShards(AddShardsRequest.newBuilder().setFound(true).addAllLabels(shards.values()))
                .build());
    }

    void runFor(int seconds) {
        for (int second = 0; second < seconds; second++) {
            tick();
            while (!pending.isEmpty()) {
                pending.remove(0).run();
            }
        }
    }

    /** Whether the files that really exist on some nodes restore a chunk. */
    boolean isReadable(long chunk, IntPredicate from) {
        return replicas.stream().anyMatch(replica -> replica.chunk().value() == chunk && from.test(replica.node()))
                || shards.values().stream()
                        .filter(label -> label.getChunkId() == chunk)
                        .map(ShardLabel::getStripe)
                        .filter(stripe -> from.test(stripe.getShards(0).getNodeId()))
                        .collect(Collectors.groupingBy(
                                ErasureShape::of,
                                Collectors.mapping(stripe -> stripe.getShards(0).getIndex(), Collectors.toSet())))
                        .entrySet()
                        .stream()
                        .anyMatch(found ->
                                found.getValue().size() >= found.getKey().data());
    }
}
