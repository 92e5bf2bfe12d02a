package io.dbfs.supernode.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.Snapshot;
import io.dbfs.proto.SnapshotKind;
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
        assertTrue(EarlyExpiry.isShort(cluster(99, 11).build()));
        assertFalse(EarlyExpiry.isShort(cluster(100, 500).build()));
        assertFalse(EarlyExpiry.isShort(cluster(0, 10).build()));
    }

    @Test
    void aDeadNodeDoesNotExpireTheSnapshotsOfAClusterWithEmptyDisks() {
        ClusterStatus.Builder cluster = cluster(0, 400)
                .addNodes(NodeStatus.newBuilder().setHealth(Health.DEAD))
                .addNodes(NodeStatus.newBuilder()
                        .setHealth(Health.HEALTHY)
                        .setChunkBytes(500)
                        .setUsableFreeBytes(500));
        assertFalse(EarlyExpiry.isShort(cluster.build()));
        cluster.getNodesBuilder(1).setUsableFreeBytes(10);
        assertTrue(EarlyExpiry.isShort(cluster.build()));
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
            List<Snapshot> chosen = expiry.choose(snapshots, second != 11, second * SECOND);
            snapshots.removeAll(chosen);
            batches.add(chosen.stream().map(Snapshot::getEpoch).toList());
        }
        assertEquals(
                List.of(List.of(2L), List.of(), List.of(3L, 4L), List.of(5L, 6L, 7L, 8L), List.of(), List.of(9L)),
                batches);
    }
}
