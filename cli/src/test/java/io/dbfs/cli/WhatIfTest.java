package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WhatIfTest {
    @Test
    void whatifCountsNoFreeSpaceOnADrainingNode() throws IOException {
        try (SupernodeServer names = MemorySupernode.start("127.0.0.1:0");
                MemoryCluster nodes = MemoryCluster.start("local", 3, List.of(names.address()))) {
            String supernode = names.address();
            long ofNode = nodes.store(1).usage().usableFreeBytes();
            Await.until("both other nodes offer their space", () -> freeBytes(supernode) == 2 * ofNode);

            CommandRun drain = CommandRun.of("node", "drain", "node-3", "--supernodes", supernode);

            assertEquals(0, drain.status(), drain.err().toString());
            assertEquals(ofNode, freeBytes(supernode));
        }
    }

    @Test
    void whatifWarnsThatItCountsOnAnUnreachableNode() throws IOException {
        try (SupernodeServer names = MemorySupernode.start("127.0.0.1:0");
                MemoryCluster nodes = MemoryCluster.start("local", 3, List.of(names.address()))) {
            String supernode = names.address();
            long ofNode = nodes.store(1).usage().usableFreeBytes();
            Await.until("both other nodes offer their space", () -> freeBytes(supernode) == 2 * ofNode);
            // A node in maintenance is not declared dead.
            CommandRun window =
                    CommandRun.of("node", "maintenance", "node-3", "--for", "1h", "--supernodes", supernode);
            assertEquals(0, window.status(), window.err().toString());

            nodes.kill(3);

            Await.until(
                    "the warning names the node",
                    () -> whatif("node-2", supernode).contains("add --lose node-3"));
            String ofBoth = whatif("node-2,node-3", supernode);
            assertTrue(ofBoth.contains("without node-2, node-3") && !ofBoth.contains("warning"), ofBoth);
        }
    }

    private static String whatif(String lost, String supernode) {
        return CommandRun.of("whatif", "--lose", lost, "--supernodes", supernode)
                .out();
    }

    private static long freeBytes(String supernode) {
        CommandRun run = CommandRun.of("whatif", "--lose", "node-2", "--json", "--supernodes", supernode);
        return JsonParser.parseString(run.out())
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject()
                .get("free_bytes")
                .getAsLong();
    }
}
