package io.dbfs.admin.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.ErasureShape;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ListedNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ErasureForecastTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a a a a a a | no shape fits on a single host, so add hosts",
                "a b | no shape fits, so add hosts or disks",
                "a b c | add hosts or disks, or use one of these shapes or one with fewer data shards: 2+1"
            })
    void aRefusalNamesARemedyThatHelps(String hostOfEachDisk, String remedy) {
        List<ListedNode> nodes = Stream.of(hostOfEachDisk.split(" ", -1))
                .map(host -> ListedNode.newBuilder().setHost(host).build())
                .toList();
        ClusterStatus cluster = ClusterStatus.newBuilder().setName("main").build();

        CommandFailure refusal =
                assertThrows(CommandFailure.class, () -> ErasureForecast.of(cluster, new ErasureShape(4, 2), nodes));

        assertEquals(
                "cluster main cannot place 4+2 safely, which needs 6 disks in service with at most 2 on each host; "
                        + remedy,
                refusal.getMessage());
    }
}
