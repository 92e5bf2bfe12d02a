package io.dbfs.admin.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.Health;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EncodedViewTest {
    private final ClusterStatus.Builder cluster = ClusterStatus.newBuilder();

    private void addChunk(int fatalDisks, int fatalHosts) {
        cluster.getFiguresBuilder()
                .addEncodedBuilder()
                .setChunks(1)
                .getStateBuilder()
                .setDataShards(4)
                .setParityShards(2)
                .setFatalDisks(fatalDisks)
                .setFatalHosts(fatalHosts);
    }

    /** Each letter stands for an unresponsive disk of that host. A stripe on three hosts is lost with two, and one on six with three. */
    @ParameterizedTest
    @CsvSource({
        "2, '', 2, 1",
        "2, a, 1, 0",
        "2, aa, 0, 0",
        "2, aaaaaaaa, 0, 0",
        "2, ab, 0, 0",
        "2, aab, -1, -1",
        "3, aaaaaaaa, 1, 1",
        "3, aabb, 0, 0",
        "3, abcd, -1, -1"
    })
    void unresponsiveNodesCountAsFailed(int fatalHosts, String unresponsive, int disks, int hosts) {
        addChunk(3, fatalHosts);
        unresponsive
                .chars()
                .forEach(host -> cluster.addNodesBuilder()
                        .setHost(Character.toString(host))
                        .setHealth(Health.SUSPECT));

        assertEquals(List.of(new EncodedView("4+2", 1, 0, 0, disks, hosts)), EncodedView.of(cluster.build()));
    }

    @Test
    void nodesWhoseShardsDoNotCountAreNotSubtractedAgain() {
        addChunk(2, 2);
        cluster.addNodesBuilder().setHost("a").setHealth(Health.DEAD);
        cluster.addNodesBuilder().setHost("b").setHealth(Health.SUSPECT).setDrains(true);
        cluster.addNodesBuilder()
                .setHost("c")
                .setHealth(Health.SUSPECT)
                .getDiskBuilder()
                .setMetadataOnly(true);

        assertEquals(List.of(new EncodedView("4+2", 1, 0, 0, 1, 1)), EncodedView.of(cluster.build()));
    }
}
