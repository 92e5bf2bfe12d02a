package io.dbfs.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.config.ServerAddress;
import io.dbfs.rpc.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The system that builds the class archives must not take the ports of a user's system. */
final class TemporarySystemIT {
    private static final String PROPERTY = "dbfs.temporary";

    @Test
    void allItsPortsAreAboveTheRangesOfOtherSystemsAndOfOutgoingConnections(@TempDir Path data) throws IOException {
        System.setProperty(PROPERTY, "true");
        try {
            LocalSystem.start(data).close();
        } finally {
            System.clearProperty(PROPERTY);
        }

        LocalLayout layout = LocalLayout.read(data).orElseThrow();
        List<Integer> ports = Stream.concat(Stream.of(layout.supernode()), layout.nodes().stream())
                .flatMap(TemporarySystemIT::ports)
                .toList();
        assertTrue(ports.stream().allMatch(port -> port >= 61_000), ports.toString());
    }

    private static Stream<Integer> ports(ServerAddress server) {
        return Stream.of(server.api(), server.raft())
                .map(address -> HostPort.parse(address).port());
    }
}
