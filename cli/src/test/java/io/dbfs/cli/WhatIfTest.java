package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class WhatIfTest {
    private SupernodeServer names;
    private MemoryCluster nodes;
    private String supernode;
    private long freeBytesPerNode;

    @BeforeEach
    void start() throws IOException {
        names = MemorySupernode.start("127.0.0.1:0");
        supernode = names.address();
        nodes = MemoryCluster.start("local", 3, List.of(supernode));
        freeBytesPerNode = nodes.store(1).usage().usableFreeBytes();
        Await.until("both other nodes offer their space", () -> freeBytes() == 2 * freeBytesPerNode);
    }

    @AfterEach
    void stop() {
        nodes.close();
        names.close();
    }

    @Test
    void whatifDoesNotCountOnADrainingNode() {
        assertTrue(reportWithoutNode2().get("enough_nodes").getAsBoolean());

        CommandRun drain = CommandRun.of("node", "drain", "node-3", "--supernodes", supernode);

        assertEquals(0, drain.status(), drain.err().toString());
        assertEquals(freeBytesPerNode, freeBytes());
        assertFalse(reportWithoutNode2().get("enough_nodes").getAsBoolean());
    }

    @Test
    void whatifWarnsThatItCountsOnAnUnreachableNode() {
        // A node in maintenance is not declared dead.
        CommandRun window = CommandRun.of("node", "maintenance", "node-3", "--for", "1h", "--supernodes", supernode);
        assertEquals(0, window.status(), window.err().toString());

        nodes.kill(3);

        Await.until("the warning names the node", () -> whatif("node-2").contains("add --lose node-3"));
        String ofBoth = whatif("node-2,node-3");
        assertTrue(ofBoth.contains("without node-2, node-3") && !ofBoth.contains("warning"), ofBoth);
    }

    @Test
    void theNumberOfANodeIsRefusedWithItsName() {
        String list = CommandRun.of("node", "list", "--supernodes", supernode).out();
        String number = list.lines()
                .map(line -> line.strip().split(" +"))
                .filter(row -> row.length > 1 && row[1].equals("node-2"))
                .findFirst()
                .orElseThrow()[0];

        for (CommandRun run : List.of(
                CommandRun.of("whatif", "--lose", number, "--supernodes", supernode),
                CommandRun.of("node", "drain", number, "--supernodes", supernode),
                CommandRun.of("node", "remove", number, "--supernodes", supernode))) {
            assertEquals(1, run.status());
            assertTrue(
                    run.err().toString().contains(number + " is the number of a node; use its name instead: node-2"),
                    run.err().toString());
        }
    }

    @Test
    void anEmptyNameIsAUsageError() {
        for (String lost : List.of("", ",", ",node-2")) {
            CommandRun run = CommandRun.of("whatif", "--lose", lost, "--supernodes", supernode);

            assertEquals(2, run.status(), lost);
            assertEquals("", run.out(), lost);
        }
    }

    @Test
    void anUnknownNameIsRefusedWithTheAddressOfTheSupernodeAmongTheChoices() {
        CommandRun run = CommandRun.of("whatif", "--lose", "nowhere", "--supernodes", supernode);

        assertTrue(run.err().toString().contains(supernode), run.err().toString());
    }

    @Test
    void aRefusedRemovalNamesTheDrainThatPreventsIt() {
        assertEquals(
                0,
                CommandRun.of("node", "drain", "node-3", "--supernodes", supernode)
                        .status());

        CommandRun run = CommandRun.of("node", "drain", "node-2", "--supernodes", supernode);

        assertTrue(
                run.err().toString().contains("or run: dbfs node undrain node-3"),
                run.err().toString());
        assertEquals(
                0,
                CommandRun.of("node", "undrain", "node-3", "--supernodes", supernode)
                        .status());
        assertEquals(
                0,
                CommandRun.of("node", "drain", "node-2", "--supernodes", supernode)
                        .status());
    }

    @Test
    void aRefusedRemovalDoesNotAdviseToUndrainANodeThatIsDown() {
        CommandRun drain = CommandRun.of("node", "drain", "node-3", "--supernodes", supernode);
        assertEquals(0, drain.status(), drain.err().toString());

        nodes.kill(3);

        Await.until(
                "the refusal has only the other remedy",
                () -> CommandRun.of("node", "drain", "node-2", "--supernodes", supernode)
                        .err()
                        .toString()
                        .contains("(expected: add a node first)"));
    }

    @Test
    void aForcedRemovalBeginsWithItsForecast() {
        CommandRun run = CommandRun.of("node", "remove", "node-2", "--force", "--supernodes", supernode);

        assertEquals(0, run.status(), run.err().toString());
        assertTrue(
                run.out().startsWith("Cluster local without node-2\n  no file is lost\nnode node-2 is being removed"),
                run.out());
    }

    private String whatif(String lost) {
        return CommandRun.of("whatif", "--lose", lost, "--supernodes", supernode)
                .out();
    }

    private long freeBytes() {
        return reportWithoutNode2().get("free_bytes").getAsLong();
    }

    private JsonObject reportWithoutNode2() {
        CommandRun run = CommandRun.of("whatif", "--lose", "node-2", "--json", "--supernodes", supernode);
        return JsonParser.parseString(run.out()).getAsJsonArray().get(0).getAsJsonObject();
    }
}
