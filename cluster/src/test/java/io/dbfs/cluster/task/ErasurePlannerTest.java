package io.dbfs.cluster.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.cluster.contents.state.ContentsView;
import io.dbfs.cluster.contents.state.Redundancy;
import io.dbfs.cluster.member.LeaderCommands;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ErasureShape;
import io.dbfs.proto.AssessLossReply;
import io.dbfs.proto.AssessLossRequest;
import io.dbfs.proto.CheckChunksRequest;
import io.dbfs.proto.ClassParts;
import io.dbfs.proto.ContentsCommand;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskPolicy;
import io.dbfs.proto.HeartbeatRequest;
import io.dbfs.proto.KeepLayouts;
import io.dbfs.proto.ListLostRequest;
import io.dbfs.proto.NodeState;
import io.dbfs.proto.Reclassify;
import io.dbfs.proto.SetFileClassesRequest;
import io.dbfs.proto.Shard;
import io.dbfs.proto.ShardLabel;
import io.dbfs.proto.StorageClass;
import io.dbfs.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ErasurePlannerTest {
    private static final long FILE = 5;

    private static ErasureCluster encoded(int hosts, String shape) {
        ErasureCluster cluster = new ErasureCluster(hosts);
        cluster.write(FILE);
        cluster.setPolicy(shape);
        cluster.runFor(20);
        return cluster;
    }

    private static void assertStored(ErasureCluster cluster, int replicas, int shards) {
        assertEquals(List.of(replicas, shards), List.of(cluster.replicas.size(), cluster.shards.size()));
    }

    private static List<Integer> holders(ErasureCluster cluster) {
        return Redundancy.allShards(cluster.record(FILE))
                .map(Shard::getNodeId)
                .sorted()
                .toList();
    }

    @Test
    void dataFollowsThePolicyAndTheTotalsFollowTheData() {
        ErasureCluster cluster = encoded(3, "4+2");
        assertStored(cluster, 0, 6);
        assertEquals(
                ErasureCluster.LENGTH * 3 / 2,
                cluster.read(ContentsView::cluster).getReferencedBytes());
        assertEquals(List.of(0L, 0L, 0L, 1L), cluster.read(view -> CopyHistogram.of(view, 0)));
        cluster.setPolicy("2+1");
        cluster.runFor(20);
        assertStored(cluster, 0, 3);
        cluster.setPolicy("off");
        cluster.runFor(20);
        assertStored(cluster, 2, 0);
        assertEquals(List.of(), cluster.read(ContentsView::cluster).getEncodedList());
    }

    @ParameterizedTest
    @CsvSource({"2,1", "4,2", "6,3"})
    void everyCombinationOfLostOrDamagedShardsIsRepaired(int data, int parity) {
        ErasureCluster cluster = encoded(5, data + "+" + parity);
        for (int mask : IntStream.range(0, 1 << (data + parity))
                .filter(bits -> Integer.bitCount(bits) == parity)
                .toArray()) {
            Redundancy.allShards(cluster.record(FILE))
                    .filter(shard -> ((mask >> shard.getIndex()) & 1) == 1)
                    .forEach(shard -> lose(cluster, shard));
            assertEquals(1, cluster.record(FILE).getCounted().getState().getFatalDisks());
            cluster.runFor(3);
            assertEquals(
                    parity + 1, cluster.record(FILE).getCounted().getState().getFatalDisks());
            assertStored(cluster, 0, data + parity);
        }
        Redundancy.allShards(cluster.record(FILE)).limit(parity + 1L).forEach(shard -> lose(cluster, shard));
        assertEquals(
                List.of(FILE),
                cluster.read(view -> new LostChunks(node -> false).list(view, ListLostRequest.getDefaultInstance()))
                        .getChunks(0)
                        .getInodesList());
    }

    private static void lose(ErasureCluster cluster, Shard shard) {
        HeartbeatRequest.Builder report = HeartbeatRequest.newBuilder().setNodeId(shard.getNodeId());
        if (shard.getId() % 2 == 0) {
            report.addDamaged(shard.getId());
        } else {
            report.addMissing(shard.getId());
            cluster.shards.remove(shard.getId());
        }
        cluster.run(LeaderCommands.replicas(report.build(), List.of()));
    }

    @Test
    void aHostThatStaysAwayCausesAFallbackToReplicas() {
        ErasureCluster cluster = encoded(3, "4+2");
        cluster.silent.addAll(List.of(5, 6));
        cluster.silent.forEach(node -> cluster.setState(node, NodeState.GONE));
        cluster.runFor(500);
        assertStored(cluster, 0, 6);
        cluster.runFor(150);
        assertStored(cluster, 2, 2);
        assertEquals(1, cluster.planner.blocked());
        cluster.silent.forEach(node -> cluster.setState(node, NodeState.ACTIVE));
        cluster.silent.clear();
        cluster.runFor(20);
        assertStored(cluster, 0, 6);
        assertEquals(0, cluster.planner.blocked());
    }

    @Test
    void replicasStayUntilAllShardsAreOnAuditedActiveNodes() {
        ErasureCluster cluster = encoded(3, "off");
        cluster.unaudited.add(6);
        cluster.setPolicy("4+2");
        cluster.runFor(20);
        assertStored(cluster, 2, 6);
        cluster.setState(6, NodeState.GONE);
        cluster.run(ContentsCommand.newBuilder()
                .setKeepLayouts(KeepLayouts.newBuilder()
                        .addLayouts(KeepLayouts.Layout.newBuilder()
                                .setChunkId(FILE)
                                .addAllShardIds(cluster.shards.keySet())))
                .build());
        assertEquals(2, cluster.record(FILE).getReplicasCount());
    }

    @Test
    void decodingWaitsForSpace() {
        ErasureCluster cluster = encoded(3, "4+2");
        Stream.of(3, 4, 5, 6).forEach(node -> cluster.freeBytes.put(node, 1000L));
        cluster.setPolicy("off");
        cluster.runFor(40);
        assertStored(cluster, 1, 6);
        assertEquals(1, cluster.planner.blocked());
    }

    @Test
    void shardsMoveToEmptierDisksAndToTheirClass() {
        ErasureCluster cluster = encoded(3, "2+1");
        Stream.of(2, 4, 6).forEach(node -> cluster.freeBytes.put(node, 2L << 20));
        cluster.runFor(30);
        assertEquals(List.of(1, 3, 5), holders(cluster));
        cluster.hardDisks.addAll(List.of(2, 4, 6));
        cluster.run(ContentsCommand.newBuilder()
                .setSetDiskPolicy(DiskPolicy.newBuilder().setDiskClass(DiskClass.DISK_HDD))
                .build());
        cluster.runFor(30);
        assertEquals(List.of(2, 4, 6), holders(cluster));
    }

    @Test
    void aStripeIsSpreadWhenAHostReturns() {
        ErasureCluster cluster = encoded(6, "off");
        cluster.silent.addAll(List.of(11, 12));
        cluster.runFor(5);
        cluster.setPolicy("4+2");
        cluster.runFor(20);
        assertEquals(2, cluster.record(FILE).getCounted().getState().getFatalHosts());
        cluster.silent.clear();
        cluster.runFor(20);
        assertEquals(3, cluster.record(FILE).getCounted().getState().getFatalHosts());
    }

    @Test
    void aDeletedShardThatReappearsDoesNotReplaceItsSuccessor() {
        ErasureCluster cluster = encoded(3, "4+2");
        Map<Long, ShardLabel> before = Map.copyOf(cluster.shards);
        lose(
                cluster,
                Redundancy.allShards(cluster.record(FILE))
                        .filter(shard -> shard.getId() % 2 != 0)
                        .findFirst()
                        .orElseThrow());
        cluster.runFor(3);
        Set<Long> repaired = Set.copyOf(cluster.shards.keySet());
        cluster.shards.putAll(before);
        cluster.audit();
        cluster.runFor(20);
        assertEquals(repaired, cluster.shards.keySet());
    }

    @Test
    void theRescuedShardsOfRemovedNodesAreAdopted() {
        ErasureCluster cluster = encoded(4, "2+1");
        List<Integer> before = holders(cluster);
        List<Integer> removed = before.subList(0, 2);
        for (int node : removed) {
            cluster.silent.add(node);
            cluster.run(LeaderCommands.forceOut(node));
            cluster.run(LeaderCommands.remove(node));
        }
        cluster.run(LeaderCommands.refresh(List.of(new ChunkId(FILE)), List.of()));
        assertEquals(1, cluster.read(ContentsView::cluster).getChunksLost());

        int rescuer = before.get(2);
        cluster.shards.replaceAll((id, label) -> {
            ShardLabel.Builder copied = label.toBuilder();
            copied.getStripeBuilder().getShardsBuilder(0).setNodeId(rescuer);
            return copied.build();
        });
        CheckChunksRequest listing = CheckChunksRequest.newBuilder()
                .setNodeId(rescuer)
                .setUpTo(AuditPages.LAST_CHUNK)
                .addAllChunkIds(cluster.shards.keySet())
                .build();
        assertEquals(
                2,
                cluster.read(view -> ChunkAudit.of(view, listing))
                        .unknownShards()
                        .size());
        cluster.audit();
        cluster.runFor(30);
        assertStored(cluster, 0, 3);
        assertEquals(2, cluster.record(FILE).getCounted().getState().getFatalHosts());
    }

    @Test
    void whatifCountsShards() {
        ErasureCluster cluster = encoded(3, "4+2");
        Function<List<Integer>, AssessLossReply> losing = lost -> cluster.read(view -> LossAssessment.page(
                view, AssessLossRequest.newBuilder().addAllNodes(lost).build(), node -> true));
        assertEquals(2 * ErasureCluster.LENGTH, losing.apply(List.of(1)).getBytesToCopy(), "the shape no longer fits");
        assertEquals(ErasureCluster.LENGTH * 5 / 4, losing.apply(List.of(1)).getReleasedBytes());
        assertEquals(1, losing.apply(List.of(1, 4)).getLastCopies());
        assertEquals(1, losing.apply(List.of(1, 4, 5)).getLostCount());
    }

    @Test
    void whatifCountsThePendingRepairOfDeadNodes() {
        AssessLossRequest request =
                AssessLossRequest.newBuilder().addNodes(1).addNodes(4).build();
        AssessLossReply reply =
                encoded(3, "4+2").read(view -> LossAssessment.page(view, request, node -> node != 1 && node != 4));
        assertEquals(1, reply.getLastCopies());
        assertEquals(2 * ErasureCluster.LENGTH, reply.getBytesToCopy());
    }

    @Test
    void whatifCountsOnlyTheLostShardIfThereIsASpareDisk() {
        ErasureCluster cluster = encoded(4, "4+2");
        AssessLossRequest request =
                AssessLossRequest.newBuilder().addNodes(holders(cluster).get(0)).build();
        assertEquals(
                ErasureCluster.LENGTH / 4,
                cluster.read(view -> LossAssessment.page(view, request, node -> true))
                        .getBytesToCopy());
    }

    @Test
    void aHigherAgeAppliesOnlyToDataThatIsNotEncodedYet() {
        ErasureCluster cluster = encoded(3, "4+2");
        cluster.run(ContentsCommand.newBuilder()
                .setSetErasurePolicy(new ErasureShape(4, 2).after(86_400))
                .build());
        cluster.write(FILE + 1);
        cluster.runFor(30);
        assertStored(cluster, 2, 6);
    }

    @Test
    void theDefaultDoesNotApplyToAFileWhosePolicyIsBeingChanged() {
        ErasureCluster cluster = encoded(3, "off");
        cluster.run(ContentsCommand.newBuilder()
                .setSetFileClasses(SetFileClassesRequest.newBuilder()
                        .addInodes(FILE)
                        .setParts(ClassParts.PART_ERASURE)
                        .setStorageClass(StorageClass.newBuilder().setErasure(new ErasureShape(4, 2).after(1))))
                .build());
        cluster.setPolicy("2+1");
        cluster.runFor(30);
        assertStored(cluster, 2, 0);
        cluster.run(ContentsCommand.newBuilder()
                .setReclassify(Reclassify.getDefaultInstance())
                .build());
        cluster.runFor(30);
        assertStored(cluster, 0, 6);
    }

    /** These figures are in docs/performance.md. */
    @ParameterizedTest
    @CsvSource({"off,160", "4+2,460"})
    void theMetadataOfAChunkIsBounded(String shape, int bytesMax) {
        ErasureCluster cluster = encoded(3, shape);
        long before = cluster.machine.storedBytes();
        LongStream.rangeClosed(1, 100).forEach(file -> cluster.write(FILE + file));
        cluster.runFor(100);
        assertEquals(shape.equals("off") ? 0 : 606, cluster.shards.size());
        long bytes = (cluster.machine.storedBytes() - before) / 100;
        assertTrue(bytes <= bytesMax, bytes + " bytes for a file of one chunk");
    }

    /** Any step may be delayed or never happen, as after a crash. */
    @Test
    void noScheduleEndangersAChunkOrLeaksAShard() {
        for (int schedule = 0; schedule < Integer.getInteger("dbfs.erasure.schedules", 20); schedule++) {
            SplittableRandom random = new SplittableRandom(Seeds.ofRun() + schedule);
            ErasureCluster cluster = new ErasureCluster(4);
            for (int step = 0; step < 1500; step++) {
                disturb(cluster, random, FILE + step);
                for (long file : cluster.files) {
                    assertTrue(
                            IntStream.rangeClosed(1, 4)
                                    .allMatch(host ->
                                            cluster.isReadable(file, node -> ErasureCluster.host(node) != host)),
                            "schedule " + schedule + ", step " + step);
                }
            }
            IntStream.rangeClosed(1, 8)
                    .forEach(node -> cluster.setState(node, node > 6 ? NodeState.LEAVING : NodeState.ACTIVE));
            cluster.setPolicy("4+2");
            cluster.runFor(100);
            cluster.files.forEach(file -> assertEquals(
                    List.of(1, 2, 3, 4, 5, 6),
                    Redundancy.allShards(cluster.record(file))
                            .map(Shard::getNodeId)
                            .sorted()
                            .toList()));
            List.copyOf(cluster.files).forEach(cluster::delete);
            cluster.run(LeaderCommands.voidBelow(1L << 40));
            cluster.audit();
            cluster.runFor(2);
            assertStored(cluster, 0, 0);
            assertEquals(List.of(), cluster.read(ContentsView::cluster).getEncodedList());
            assertEquals(0, cluster.read(ContentsView::cluster).getChunksBelowCopies());
        }
    }

    private static void disturb(ErasureCluster cluster, SplittableRandom random, long newFile) {
        switch (random.nextInt(60)) {
            case 0 -> cluster.setPolicy(List.of("off", "2+1", "4+2", "3+3").get(random.nextInt(4)));
            case 1 ->
                cluster.setState(random.nextInt(3, 9), random.nextInt(3) == 0 ? NodeState.LEAVING : NodeState.ACTIVE);
            case 2, 3 -> cluster.planner.clear();
            case 4, 5 -> cluster.audit();
            case 6 -> {
                if (cluster.files.size() == 4) {
                    cluster.delete(cluster.files.iterator().next());
                }
                cluster.write(newFile);
            }
            default -> {
                if (cluster.pending.isEmpty() || random.nextInt(3) == 0) {
                    cluster.tick();
                } else {
                    Runnable next = cluster.pending.remove(random.nextInt(cluster.pending.size()));
                    if (random.nextInt(15) > 0) {
                        next.run();
                    }
                }
            }
        }
    }
}
