package io.dbfs.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.EnabledNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NeighborNodesTest {
    @TempDir
    private Path directory;

    private void configure(int disk, int supernodePort, boolean enabled) throws IOException {
        Files.writeString(directory.resolve("disk" + disk + ".yaml"), """
                role: node
                cluster: main
                name: n%1$d
                address: 127.0.0.1:75%1$d0
                supernodes: [127.0.0.1:%2$d]
                """.formatted(disk, supernodePort));
        if (enabled) {
            Files.createFile(
                    Files.createDirectories(directory.resolve("units")).resolve("dbfs-node@disk" + disk + ".service"));
        }
    }

    private List<EnabledNode> neighborsOf(int disk) {
        Path file = directory.resolve("disk" + disk + ".yaml");
        return new NeighborNodes(
                        directory.resolve("units"),
                        file,
                        NodeSettings.read(file).self())
                .find();
    }

    @Test
    void onlyEnabledNodesOfTheSameSystemAreReported() throws IOException {
        configure(1, 7400, false);
        assertEquals(List.of(), neighborsOf(1));
        configure(2, 7400, true);
        configure(3, 7400, false);
        configure(4, 8400, true);
        Files.createFile(directory.resolve("units/dbfs-node@missing.service"));
        assertEquals(
                List.of(EnabledNode.newBuilder()
                        .setName("n2")
                        .setAddress("127.0.0.1:7520")
                        .setUnit("dbfs-node@disk2.service")
                        .build()),
                neighborsOf(1));
    }

    @Test
    void ofManyDisksEachReportsTheNextFew() throws IOException {
        for (int disk = 1; disk <= 9; disk++) {
            configure(disk, 7400, true);
        }
        assertEquals(
                List.of("n8", "n9", "n1", "n2"),
                neighborsOf(7).stream().map(EnabledNode::getName).toList());
    }
}
