package io.dbfs.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.CommandFailure;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.PairStatus;
import io.dbfs.server.NodeSettings;
import io.dbfs.setup.ClusterChoice.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterChoiceTest {
    private static final List<ClusterStatus> CLUSTERS = List.of(
            cluster("main", 2),
            cluster("second", 3),
            ClusterStatus.newBuilder()
                    .setName("standby")
                    .setPair(PairStatus.newBuilder().setMirror(true))
                    .build());

    private static ClusterStatus cluster(String name, int replicas) {
        return ClusterStatus.newBuilder()
                .setName(name)
                .setReplicas(replicas)
                .addNodes(NodeStatus.getDefaultInstance())
                .build();
    }

    private static String refusal(Kind kind, String name) {
        ClusterChoice choice = new ClusterChoice(kind, name);
        CommandFailure failure = assertThrows(CommandFailure.class, () -> choice.requirePossible(CLUSTERS));
        return String.valueOf(failure.getMessage());
    }

    @Test
    void aMistypedNameIsRefused() {
        assertEquals(
                "--cluster: secnod does not exist (clusters: main, second, standby); start its first node, or create it with --new-cluster secnod",
                refusal(Kind.EXISTING, "secnod"));
    }

    @Test
    void aClusterIsCreatedOnlyOnce() {
        assertEquals(
                "--new-cluster: second already exists; to join it, use --cluster second", refusal(Kind.NEW, "second"));
    }

    @Test
    void aMirrorWhoseNodesAreDownIsNotReplaced() {
        new ClusterChoice(Kind.EXISTING, "standby").requirePossible(CLUSTERS);
        assertTrue(refusal(Kind.NEW, "standby").contains("use --cluster standby"));
    }

    @Test
    void aNewClusterGetsTheMostReplicasInUse() {
        assertEquals(3, new ClusterChoice(Kind.NEW, "third").replicas(CLUSTERS));
        assertEquals(3, new ClusterChoice(Kind.EXISTING, "second").replicas(CLUSTERS));
        assertEquals(2, ClusterChoice.DEFAULT.replicas(CLUSTERS));
        assertEquals(2, ClusterChoice.DEFAULT.replicas(List.of()));
    }

    @Test
    void onlyTheFirstNodeIsAnInitialMember(@TempDir Path directory) throws IOException {
        HostPlan plan = new HostPlan("d", "d", 7400, directory, directory, List.of());
        String first = plan.nodeText(new ClusterChoice(Kind.NEW, "second"), List.of("a:7400"), 3);
        Files.writeString(plan.nodeFile(), first);
        assertEquals("second", NodeSettings.read(plan.nodeFile()).self().cluster());
        assertTrue(first.contains("members: [d:7500]"), first);
        String later = plan.nodeText(new ClusterChoice(Kind.EXISTING, "second"), List.of("a:7400"), 3);
        assertFalse(later.contains("members"), later);
    }
}
