package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemoryClusterStartTest {
    private String leader = "";

    private void timeOut(MemoryCluster cluster) {
        leader = cluster.leaderAddress();
        throw new AssertionError("not in time");
    }

    @Test
    void aStartWhoseWaitTimesOutStopsItsNodes() throws IOException {
        LeaderSettings settings = LeaderSettings.of(1, 1, 1 << 20);
        assertThrows(
                AssertionError.class,
                () -> MemoryCluster.start("main", 1, List.of(), settings, TransportSecurity.off(), this::timeOut));
        try (Socket socket = new Socket()) {
            assertThrows(
                    ConnectException.class,
                    () -> socket.connect(HostPort.parse(leader).resolve()));
        }
    }
}
