package io.dbfs.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Health;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResilienceTest {
    @ParameterizedTest
    @CsvSource({
        "1, 1, 1, 2, cannot store files until a second",
        "1, 1, 1, 1, keeps one replica",
        "1, 2, 2, 2, does not survive",
        "1, 3, 3, 2, does not survive",
        "3, 3, 1, 2, does not survive",
        "3, 3, 3, 1, keeps one replica",
        "3, 3, 3, 2, any one host",
        "5, 9, 9, 2, any one host",
        "3, 9, 9, 3, any one host",
        "5, 9, 9, 3, any 2 hosts"
    })
    void theWeakestPartDecides(int voters, int nodes, int hosts, int replicas, String expected) {
        String text = new Resilience(voters, nodes, hosts, replicas).text();
        assertTrue(text.contains(expected), text);
    }

    @Test
    void aHostWithoutItsMetadataDoesNotCount() {
        ClusterStatus.Builder cluster = ClusterStatus.newBuilder().setReplicas(2);
        for (String host : List.of("a", "b", "c")) {
            cluster.addNodesBuilder()
                    .setAddress(host + ":7500")
                    .setHealth(Health.HEALTHY)
                    .getDiskBuilder()
                    .setChunksOnly(host.equals("c"));
        }
        assertEquals(
                2,
                Resilience.of(GetStatusReply.newBuilder().addClusters(cluster).build())
                        .nodeHosts());
    }
}
