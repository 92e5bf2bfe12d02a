package io.dbfs.supernode.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.Activity;
import io.dbfs.proto.ActivityPeriod;
import io.dbfs.proto.ActivityRow;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ActivityRecorderTest {
    private long second = 3600;
    private final ActivityRecorder history = new ActivityRecorder(() -> Instant.ofEpochSecond(second));

    private void pass(int seconds, int nodes) {
        ClusterStatus.Builder cluster = ClusterStatus.newBuilder().setName("main");
        for (int node = 0; node < nodes; node++) {
            cluster.addNodesBuilder()
                    .setName("n" + node)
                    .setHealth(Health.HEALTHY)
                    .setChunkBytes(7)
                    .setUsableFreeBytes(9)
                    .setActivity(Activity.newBuilder()
                            .setPeriodMillis(2000)
                            .setOperations(4)
                            .setBytes(1000)
                            .setWrittenBytes(200));
        }
        GetStatusReply status = GetStatusReply.newBuilder()
                .setTotalBytes(100)
                .setFreeBytes(60)
                .addClusters(cluster)
                .build();
        for (int count = 0; count < seconds; count++) {
            history.add(ActivityRow.getDefaultInstance(), status);
            second++;
        }
    }

    @Test
    void aNodeHasItsReadsAndWritesApart() {
        pass(6, 1);
        ActivityPeriod period = history.after(0, "main", "n0").getRecent(0);
        assertEquals(400, period.getReadBytesPerSecond());
        assertEquals(100, period.getWrittenBytesPerSecond());
        assertEquals(List.of(7L, 9L), List.of(period.getUsedBytes(), period.getFreeBytes()));
    }

    @Test
    void theCapacityIsKeptByTheHour() {
        pass(3601, 0);
        assertEquals(
                List.of(ActivityPeriod.newBuilder()
                        .setBeginSeconds(3600)
                        .setUsedBytes(40)
                        .setFreeBytes(60)
                        .build()),
                history.after(0).getMonthList());
    }

    @Test
    void removedAndSurplusNodesHaveNoHistory() {
        pass(6, ActivityRecorder.NODES_MAX + 1);
        assertEquals(1, history.after(0, "main", "n1").getRecentCount());
        assertEquals(
                0, history.after(0, "main", "n" + ActivityRecorder.NODES_MAX).getRecentCount());
        pass(1, 1);
        assertEquals(0, history.after(0, "main", "n1").getRecentCount());
    }
}
