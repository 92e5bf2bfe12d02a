package io.dbfs.supernode.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
import io.dbfs.supernode.snapshot.EarlyExpiry.Shortage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EarlyExpiryTest {
    private static final long SECOND = 1_000_000_000;

    private static ClusterStatus.Builder cluster(long freeBytes, long heldBytes) {
        return ClusterStatus.newBuilder()
                .setLeader("a:1")
                .setReplicas(2)
                .setTotalBytes(1000)
                .setFreeBytes(freeBytes)
                .setFigures(ClusterFigures.newBuilder().setSnapshotBytes(2 * heldBytes));
    }

    @Test
    void spaceIsShortOnlyIfLittleIsFreeAndSnapshotsHoldSome() {
        assertEquals(Shortage.SHORT, EarlyExpiry.shortage(cluster(99, 11).build()));
        assertEquals(Shortage.NONE, EarlyExpiry.shortage(cluster(100, 500).build()));
        assertEquals(Shortage.NONE, EarlyExpiry.shortage(cluster(0, 10).build()));
    }

    @Test
    void aDeadNodeDoesNotExpireTheSnapshotsOfAClusterWithEmptyDisks() {
        ClusterStatus.Builder cluster = cluster(0, 400)
                .addNodes(NodeStatus.newBuilder().setHealth(Health.DEAD))
                .addNodes(NodeStatus.newBuilder()
                        .setHealth(Health.HEALTHY)
                        .setChunkBytes(500)
                        .setUsableFreeBytes(500));
        assertEquals(Shortage.NONE, EarlyExpiry.shortage(cluster.build()));
        cluster.getNodesBuilder(1).setUsableFreeBytes(10);
        assertEquals(Shortage.SHORT, EarlyExpiry.shortage(cluster.build()));
    }

    @Test
    void aDrainDoesNotExpireTheSnapshotsOfAClusterWithEmptyDisks() {
        NodeStatus.Builder node = NodeStatus.newBuilder()
                .setHealth(Health.HEALTHY)
                .setChunkBytes(500)
                .setUsableFreeBytes(500);
        ClusterStatus.Builder cluster = cluster(0, 400).addNodes(node.build()).addNodes(node.setDrains(true));
        assertEquals(Shortage.NONE, EarlyExpiry.shortage(cluster.build()));
        cluster.getNodesBuilder(0).setUsableFreeBytes(30);
        assertEquals(Shortage.SHORT, EarlyExpiry.shortage(cluster.build()), "only the remaining node takes writes");
    }

    @Test
    void theNewestStaysUntilTheShortageIsCriticalAndThatOfARestoredBackupAlways() {
        Snapshot restored =
                Snapshot.newBuilder().setKind(SnapshotKind.SNAPSHOT_BACKUP).build();
        Snapshot backup = restored.toBuilder().setExpiresNanos(1).build();
        Snapshot newest =
                Snapshot.newBuilder().setKind(SnapshotKind.SNAPSHOT_SCHEDULED).build();
        Shortage critical = EarlyExpiry.shortage(cluster(19, 11).build());
        EarlyExpiry expiry = new EarlyExpiry(0);
        assertEquals(List.of(backup), expiry.choose(List.of(restored, backup, newest), critical, 0));
        assertEquals(List.of(), expiry.choose(List.of(restored, newest), Shortage.SHORT, 5 * SECOND));
        assertEquals(List.of(newest), expiry.choose(List.of(restored, newest), critical, 10 * SECOND));
        assertEquals(List.of(), expiry.choose(List.of(restored), critical, 15 * SECOND));
    }

    @Test
    void theOldestAutomaticSnapshotsGoInGrowingBatchesAndManualOnesStay() {
        List<Snapshot> snapshots = new ArrayList<>();
        for (int epoch = 1; epoch <= 10; epoch++) {
            snapshots.add(Snapshot.newBuilder()
                    .setEpoch(epoch)
                    .setKind(epoch == 1 ? SnapshotKind.SNAPSHOT_MANUAL : SnapshotKind.SNAPSHOT_SCHEDULED)
                    .build());
        }
        EarlyExpiry expiry = new EarlyExpiry(0);
        List<List<Long>> batches = new ArrayList<>();
        for (int second : List.of(0, 1, 5, 10, 11, 15)) {
            List<Snapshot> chosen =
                    expiry.choose(snapshots, second == 11 ? Shortage.NONE : Shortage.SHORT, second * SECOND);
            snapshots.removeAll(chosen);
            batches.add(chosen.stream().map(Snapshot::getEpoch).toList());
        }
        assertEquals(
                List.of(List.of(2L), List.of(), List.of(3L, 4L), List.of(5L, 6L, 7L, 8L), List.of(), List.of(9L)),
                batches);
    }
}
