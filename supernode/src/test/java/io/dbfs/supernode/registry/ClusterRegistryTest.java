package io.dbfs.supernode.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.ClusterId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterPair;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeReport;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegisteredCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterRegistryTest {
    private static final ClusterId ONE = new ClusterId(1);
    private static final ClusterId TWO = new ClusterId(2);

    private static final List<RegisteredCluster> CLUSTERS =
            List.of(cluster(1, "one"), cluster(2, "two"), cluster(3, "three"));

    private List<ClusterPair> pairs = List.of();
    private long nanos = 1000;
    private final ClusterRegistry registry = new ClusterRegistry(() -> nanos, new SplittableRandom(1));

    @Test
    void aSilentNodeIsSuspectAfterThreeSecondsAndDeadAfterThirty() {
        registry.onReport(ONE, node(1, false, 0, 100).build());
        assertEquals(List.of(Health.HEALTHY), health());
        pass(Duration.ofMillis(2999));
        assertEquals(List.of(Health.HEALTHY), health());
        pass(Duration.ofMillis(1));
        assertEquals(List.of(Health.SUSPECT), health());
        pass(Duration.ofSeconds(27));
        assertEquals(List.of(Health.DEAD), health());
        registry.onReport(ONE, node(1, false, 0, 100).build());
        assertEquals(List.of(Health.HEALTHY), health());
    }

    @Test
    void aNewClusterGetsNoFilesUntilItHasTheFeatureLevelOfTheOthers() {
        NodeReport.Builder leader = node(1, true, 1, 1L << 40).setKnownLevel(FeatureLevel.NEWEST);
        registry.onReport(TWO, leader.setFeatureLevel(FeatureLevel.FIRST).build());
        assertEquals(Set.of(TWO), homesOfNewFiles());

        registry.onReport(ONE, leader.setFeatureLevel(FeatureLevel.NEWEST).build());
        assertEquals(Set.of(ONE), homesOfNewFiles());

        registry.onReport(TWO, leader.build());
        assertEquals(Set.of(ONE, TWO), homesOfNewFiles());
    }

    @Test
    void aNewClusterGetsNoFilesDuringAnElectionInAnother() {
        NodeReport.Builder node = node(1, true, 1, 1L << 40).setKnownLevel(FeatureLevel.NEWEST);
        registry.onReport(TWO, node.setFeatureLevel(FeatureLevel.FIRST).build());
        registry.onReport(
                ONE, node.setFeatureLevel(FeatureLevel.NEWEST).setLeads(false).build());

        assertEquals(Optional.empty(), registry.chooseHomeCluster());
    }

    @Test
    void aClusterGetsFilesWhileAnUpgradeIsBeingFinalized() {
        NodeReport.Builder node = node(1, true, 1, 1L << 40).setKnownLevel(FeatureLevel.NEWEST);
        registry.onReport(ONE, node.setFeatureLevel(FeatureLevel.RELEASE_0_3).build());
        registry.onReport(TWO, node.setFeatureLevel(FeatureLevel.NEWEST).build());

        assertEquals(Set.of(ONE, TWO), homesOfNewFiles());
    }

    /** Nodes choose the format of new chunks by this level. */
    @Test
    void anElectionDoesNotLowerTheKnownLevel() {
        NodeReport.Builder follower = node(1, false, 1, 1L << 40).setKnownLevel(FeatureLevel.NEWEST);
        registry.onReport(
                ONE, follower.setFeatureLevel(FeatureLevel.RELEASE_0_3).build());

        assertEquals(FeatureLevel.RELEASE_0_3, registry.knownLevel(ONE));
    }

    private Set<ClusterId> homesOfNewFiles() {
        return Stream.generate(() -> registry.chooseHomeCluster().orElseThrow())
                .limit(100)
                .collect(Collectors.toSet());
    }

    @Test
    void aClusterThatHasStartedEmptyReplacesTheListOfItsNodes() {
        NodeStatus.Builder member = NodeStatus.newBuilder().setNodeId(1);
        registry.onReport(
                ONE,
                node(1, true, 9, 100)
                        .setClusterUuid("lost")
                        .addMembers(member.setHost("old"))
                        .build());
        registry.onReport(
                ONE,
                node(1, true, 1, 100)
                        .setClusterUuid("new")
                        .addMembers(member.setHost("new"))
                        .build());
        assertEquals("new", registry.status(ONE, "local").getNodes(0).getHost());
    }

    @Test
    void aNodesStatusHasWhatItsClusterSaysOfIt() {
        NodeStatus listed = NodeStatus.newBuilder()
                .setNodeId(1)
                .setAddress("host1:1")
                .setHost("host1")
                .setVotes(true)
                .setDrains(true)
                .setMaintenanceUntilMillis(5)
                .build();
        registry.onReport(
                ONE, node(1, true, 1, 100).setChunkBytes(10).addMembers(listed).build());
        pass(Duration.ofSeconds(1));
        registry.onReport(ONE, node(1, true, 1, 100).setChunkBytes(11).build());
        NodeStatus status = registry.status(ONE, "local").getNodes(0);
        assertEquals("host1", status.getHost());
        assertTrue(status.getVotes() && status.getDrains(), status::toString);
        assertEquals(5, status.getMaintenanceUntilMillis());
        assertEquals(1000, status.getShrunkMillis());
        registry.onReport(ONE, node(1, true, 1, 100).setChunkBytes(10).build());
        assertEquals(0, registry.status(ONE, "local").getNodes(0).getShrunkMillis());
    }

    @Test
    void aNodeSilentForAnHourIsForgotten() {
        registry.onReport(ONE, node(1, false, 0, 100).build());
        pass(Duration.ofMinutes(59));
        registry.removeUnreachable();
        assertEquals(List.of(Health.DEAD), health());
        pass(Duration.ofMinutes(1));
        registry.removeUnreachable();
        assertEquals(List.of(), health());
    }

    @Test
    void ofTwoThatClaimToLeadTheLaterTermIsBelieved() {
        registry.onReport(ONE, node(1, true, 5, 100).build());
        registry.onReport(ONE, node(2, true, 4, 100).build());
        assertEquals("host1:1", registry.leader(ONE));
        registry.onReport(ONE, node(2, true, 6, 100).build());
        assertEquals("host2:1", registry.leader(ONE));
        assertEquals(6, registry.route(ONE, "local").getTerm());
    }

    @Test
    void aLeaderThatFellSilentLeadsNoMore() {
        registry.onReport(ONE, node(1, true, 5, 100).build());
        pass(Duration.ofSeconds(3));
        assertEquals("", registry.leader(ONE));
    }

    @Test
    void aClusterIsAHomeOnlyWithALeader() {
        assertEquals(Optional.empty(), registry.chooseHomeCluster());
        registry.onReport(ONE, node(1, false, 0, 100).build());
        assertEquals(Optional.empty(), registry.chooseHomeCluster());
        registry.onReport(ONE, node(1, true, 1, 100).build());
        assertEquals(Optional.of(ONE), registry.chooseHomeCluster());
    }

    @Test
    void aFullClusterIsAHomeOnlyWhereThereIsNoOther() {
        registry.onReport(ONE, node(1, true, 1, 0).build());
        assertEquals(Optional.of(ONE), registry.chooseHomeCluster());
        registry.onReport(TWO, node(1, true, 1, 100).build());
        for (int i = 0; i < 100; i++) {
            assertEquals(Optional.of(TWO), registry.chooseHomeCluster());
        }
    }

    @Test
    void aFileThatIsToHaveAMirrorGetsAHomeWithOneEvenIfThatIsDown() {
        ClusterRegistry mirrored =
                new ClusterRegistry(() -> nanos, new SplittableRandom(1), () -> ServedHomes.of(CLUSTERS, pairs));
        mirrored.onReport(ONE, node(1, true, 1, 100).build());
        mirrored.onReport(TWO, node(1, true, 1, 1).build());
        assertEquals(Optional.empty(), mirrored.chooseMirroredHome());
        pairs = List.of(
                ClusterPair.newBuilder().setHome("two").setMirror("three").build());
        mirrored.onReport(new ClusterId(3), node(1, true, 1, 1000).build());
        assertEquals(Optional.of(TWO), mirrored.chooseMirroredHome());
        pass(Duration.ofMinutes(1));
        mirrored.onReport(ONE, node(1, true, 1, 100).build());
        assertEquals(Optional.of(ONE), mirrored.chooseHomeCluster());
        assertEquals(Optional.of(TWO), mirrored.chooseMirroredHome());
        pairs = List.of(pairs.get(0).toBuilder().setDetached(true).build());
        mirrored.onReport(ONE, node(1, true, 1, 100).build());
        assertEquals(Optional.empty(), mirrored.chooseMirroredHome());
        pairs = List.of(
                ClusterPair.newBuilder().setHome("two").setMirror("not there").build());
        mirrored.onReport(ONE, node(1, true, 1, 100).build());
        assertEquals(Optional.empty(), mirrored.chooseMirroredHome());
    }

    @Test
    void nodesOfOneFilesystemHaveItsSpaceTogether() {
        for (int id = 1; id <= 3; id++) {
            registry.onReport(
                    ONE,
                    node(id, id == 1, 1, 90)
                            .setReplicas(2)
                            .setFilesystem("disk")
                            .setChunkBytes(4)
                            .build());
        }
        assertEquals(new ClusterCapacity(6 + 45, 45), registry.capacity());
        registry.onReport(TWO, node(1, true, 1, 90).setFilesystem("disk").build());
        assertEquals(6 + 22 * 3 / 2 + 22, registry.capacity().totalBytes());
    }

    @Test
    void theFiguresArePartialUntilEveryNodeThatTheLeaderKnowsIsHeard() {
        ClusterFigures two = ClusterFigures.newBuilder().setNodes(2).build();
        assertTrue(registry.isPartial(List.of(ONE)));
        registry.onReport(ONE, node(1, true, 1, 100).setFigures(two).build());
        assertTrue(registry.isPartial(List.of(ONE)));
        registry.onReport(ONE, node(2, false, 1, 100).build());
        assertFalse(registry.isPartial(List.of(ONE)));
        assertTrue(registry.isPartial(List.of(ONE, TWO)));
        pass(Duration.ofSeconds(10));
        assertFalse(registry.isPartial(List.of(ONE, TWO)), "a cluster that is gone is not waited for");
        registry.clear();
        assertTrue(registry.isPartial(List.of(ONE)), "a new leader knows nothing");
    }

    @Test
    void aClusterThatLacksNodesForAllCopiesIsChosenOnlyWhereThereIsNoOther() {
        registry.onReport(ONE, node(1, true, 1, 1 << 20).setReplicas(2).build());
        assertEquals(Optional.of(ONE), registry.chooseHomeCluster());
        registry.onReport(TWO, node(1, true, 1, 10).build());
        assertEquals(Optional.of(TWO), registry.chooseHomeCluster());
    }

    @Test
    void capacityCountsCopiesAndLeavesOutTheDead() {
        registry.onReport(
                ONE, node(1, true, 1, 100).setReplicas(2).setChunkBytes(60).build());
        registry.onReport(
                ONE, node(2, false, 0, 140).setReplicas(2).setChunkBytes(100).build());
        assertEquals(new ClusterCapacity(180, 100), registry.capacity());
        pass(Duration.ofSeconds(30));
        assertEquals(ClusterCapacity.NONE, registry.capacity());
    }

    @Test
    void aDrainingNodeOffersNoSpace() {
        NodeStatus.Builder member = NodeStatus.newBuilder();
        registry.onReport(
                ONE, node(2, false, 0, 140).setReplicas(1).setChunkBytes(20).build());
        registry.onReport(
                ONE,
                node(1, true, 1, 100)
                        .setReplicas(1)
                        .addMembers(member.setNodeId(1).build())
                        .addMembers(member.setNodeId(2).setDrains(true).build())
                        .build());
        assertEquals(new ClusterCapacity(120, 100), registry.capacity());
    }

    @Test
    void figuresAreTheLeaders() {
        registry.onReport(ONE, node(1, false, 0, 1).build());
        registry.onReport(
                ONE,
                node(2, true, 1, 1)
                        .setFigures(ClusterFigures.newBuilder().setFiles(12))
                        .build());
        assertEquals(12, registry.status(ONE, "local").getFigures().getFiles());
    }

    @Test
    void aNewLeaderKnowsDeadNodesFromTheirCluster() {
        NodeReport leader = node(1, true, 1, 1)
                .addMembers(member(1, Health.HEALTH_UNSPECIFIED))
                .addMembers(member(2, Health.HEALTH_UNSPECIFIED))
                .addMembers(member(3, Health.DEAD))
                .build();
        registry.onReport(ONE, leader);
        assertEquals(List.of(Health.HEALTHY, Health.HEALTH_UNSPECIFIED, Health.DEAD), health());
        assertEquals("n2", registry.status(ONE, "local").getNodes(1).getName());
        pass(Duration.ofSeconds(30));
        registry.onReport(ONE, leader);
        assertEquals(List.of(Health.HEALTHY, Health.DEAD, Health.DEAD), health());
    }

    @Test
    void untilWhenANodeIsInMaintenanceIsKnownFromItsCluster() {
        registry.onReport(ONE, node(2, false, 1, 1).build());
        registry.onReport(
                ONE,
                node(1, true, 1, 1)
                        .addMembers(
                                member(2, Health.HEALTH_UNSPECIFIED).toBuilder().setMaintenanceUntilMillis(77))
                        .build());
        assertEquals(77, registry.status(ONE, "local").getNodes(1).getMaintenanceUntilMillis());
        registry.onReport(
                ONE,
                node(1, true, 1, 1)
                        .addMembers(member(2, Health.HEALTH_UNSPECIFIED))
                        .build());
        assertEquals(0, registry.status(ONE, "local").getNodes(1).getMaintenanceUntilMillis());
    }

    @Test
    void aNodeIsKeptForAsLongAsItsClusterListsIt() {
        NodeReport leader =
                node(1, true, 1, 1).addMembers(member(1, Health.HEALTHY)).build();
        registry.onReport(
                ONE, leader.toBuilder().addMembers(member(2, Health.DEAD)).build());
        registry.onReport(ONE, node(2, false, 1, 1).build());
        pass(Duration.ofHours(2));
        registry.onReport(
                ONE, leader.toBuilder().addMembers(member(2, Health.DEAD)).build());
        registry.removeUnreachable();
        assertEquals(List.of(Health.HEALTHY, Health.DEAD), health());
        registry.onReport(ONE, leader);
        registry.removeUnreachable();
        assertEquals(List.of(Health.HEALTHY), health(), "it was removed");
    }

    @Test
    void withoutALeaderTheLastFiguresStand() {
        assertFalse(registry.status(ONE, "local").hasFigures());
        registry.onReport(
                ONE,
                node(2, true, 1, 1)
                        .setFigures(ClusterFigures.newBuilder().setFiles(12))
                        .build());
        pass(Duration.ofSeconds(40));
        registry.onReport(ONE, node(1, false, 2, 1).build());
        assertEquals("", registry.status(ONE, "local").getLeader());
        assertEquals(12, registry.status(ONE, "local").getFigures().getFiles());
    }

    private static NodeStatus member(int id, Health health) {
        return NodeStatus.newBuilder()
                .setNodeId(id)
                .setName("n" + id)
                .setAddress("host" + id + ":1")
                .setHealth(health)
                .build();
    }

    private static RegisteredCluster cluster(int id, String name) {
        return RegisteredCluster.newBuilder().setId(id).setName(name).build();
    }

    private List<Health> health() {
        return registry.status(ONE, "local").getNodesList().stream()
                .map(NodeStatus::getHealth)
                .toList();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }

    private static NodeReport.Builder node(int id, boolean leads, long term, long freeBytes) {
        return NodeReport.newBuilder()
                .setCluster("local")
                .setNodeId(id)
                .setAddress("host" + id + ":1")
                .setLeads(leads)
                .setTerm(term)
                .setReplicas(1)
                .setUsableFreeBytes(freeBytes);
    }
}
