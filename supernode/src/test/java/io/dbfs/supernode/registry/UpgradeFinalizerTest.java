package io.dbfs.supernode.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegisteredCluster;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class UpgradeFinalizerTest {
    private static final String SECOND = "b:1";

    private final LocalGroup group = new LocalGroup(
            new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1), FeatureLevel.FIRST);
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
    private Duration now = Duration.ZERO;
    private final ClusterRegistry registry = new ClusterRegistry(() -> now.toNanos(), new SplittableRandom(1));
    private Map<String, Integer> supernodes = Map.of(SECOND, FeatureLevel.NEWEST);
    private final UpgradeFinalizer upgrade = new UpgradeFinalizer(state, registry, () -> List.of(SECOND), this::status);
    private ClusterId cluster = new ClusterId(1);

    @BeforeEach
    void register() {
        cluster = new ClusterId(state.registerCluster(RegisteredCluster.newBuilder()
                        .setName("first")
                        .setUuid("uuid")
                        .build())
                .join()
                .getClusterId());
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void theLevelIsRaisedWhenEveryProcessKnowsIt() {
        report(1, FeatureLevel.NEWEST);
        report(2, FeatureLevel.NEWEST);
        assertEquals(FeatureLevel.FIRST, upgrade.levelFor(cluster));

        assertEquals(FeatureLevel.NEWEST, upgrade.run().join().getFeatureLevel());

        assertEquals(FeatureLevel.NEWEST, state.featureLevel());
        assertEquals(FeatureLevel.NEWEST, upgrade.levelFor(cluster));
    }

    @Test
    void aNodeOfAnEarlierReleaseIsNamed() {
        report(1, FeatureLevel.NEWEST);
        report(2, FeatureLevel.FIRST);

        assertTrue(refusal().contains("node n2 of cluster first runs 0.1.0"), refusal());
        assertEquals(FeatureLevel.FIRST, state.featureLevel());
    }

    @Test
    void aSupernodeThatIsOfAnEarlierReleaseOrDoesNotAnswerIsNamed() {
        report(1, FeatureLevel.NEWEST);
        report(2, FeatureLevel.NEWEST);

        supernodes = Map.of(SECOND, FeatureLevel.FIRST);
        assertTrue(refusal().contains("supernode b:1 runs an earlier release"), refusal());
        supernodes = Map.of();
        assertTrue(refusal().contains("supernode b:1 does not answer"), refusal());
    }

    @Test
    void anUnreachableNodeDoesNotKeepItsClusterBelowTheLevelOfTheSystem() {
        group.raiseFeatureLevel(FeatureLevel.NEWEST).join();
        now = Duration.ofHours(1);
        report(1, FeatureLevel.NEWEST);
        assertEquals(FeatureLevel.FIRST, upgrade.levelFor(cluster), "the other node may be about to report");

        now = now.plusSeconds(3);
        report(1, FeatureLevel.NEWEST);
        assertEquals(FeatureLevel.NEWEST, upgrade.levelFor(cluster));
    }

    @Test
    void aNewSupernodeLeaderGivesAllNodesTimeToFindIt() {
        group.raiseFeatureLevel(FeatureLevel.NEWEST).join();
        now = Duration.ofHours(1);
        registry.clear();
        report(1, FeatureLevel.NEWEST);
        now = now.plusSeconds(9);
        report(1, FeatureLevel.NEWEST);
        assertEquals(FeatureLevel.FIRST, upgrade.levelFor(cluster));

        report(2, FeatureLevel.RELEASE_0_3);
        assertEquals(FeatureLevel.RELEASE_0_3, upgrade.levelFor(cluster));
    }

    @Test
    void aNodeOfAnEarlierReleaseKeepsItsClusterAtItsLevel() {
        group.raiseFeatureLevel(FeatureLevel.NEWEST).join();
        report(2, FeatureLevel.RELEASE_0_3);
        report(1, FeatureLevel.NEWEST);

        assertEquals(FeatureLevel.RELEASE_0_3, upgrade.levelFor(cluster));
    }

    @Test
    void anUnreachableNodePreventsFinalizing() {
        report(1, FeatureLevel.NEWEST);

        assertTrue(refusal().contains("node n2 of cluster first has not reported"), refusal());
    }

    private String refusal() {
        CompletionException refused =
                assertThrows(CompletionException.class, () -> upgrade.run().join());
        return String.valueOf(
                assertInstanceOf(FsException.class, refused.getCause()).getMessage());
    }

    private CompletableFuture<GetStatusReply> status(String address) {
        Integer level = supernodes.get(address);
        return level == null
                ? CompletableFuture.failedFuture(new IllegalStateException("no answer"))
                : CompletableFuture.completedFuture(GetStatusReply.newBuilder()
                        .addSupernodes(
                                SupernodeStatus.newBuilder().setAddress(address).setKnownLevel(level))
                        .build());
    }

    /** Node 1 leads a cluster of two. */
    private void report(int node, int level) {
        registry.onReport(
                cluster,
                NodeReport.newBuilder()
                        .setNodeId(node)
                        .setNodeName("n" + node)
                        .setAddress("n" + node + ":1")
                        .setVersion(level == FeatureLevel.FIRST ? "0.1.0" : "0.2.0")
                        .setKnownLevel(level)
                        .setLeads(node == 1)
                        .setTerm(1)
                        .addMembers(NodeStatus.newBuilder().setNodeId(1).setName("n1"))
                        .addMembers(NodeStatus.newBuilder().setNodeId(2).setName("n2"))
                        .setFigures(ClusterFigures.newBuilder().setNodes(2))
                        .build());
    }
}
