package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.Health;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(300)
final class NodePromotionTest {
    private static final String DATA = "large".repeat(300_000);

    @TempDir
    Path directory;

    private DiskSystem system;

    @BeforeEach
    void start() throws IOException {
        system = new DiskSystem(directory, "a", "b", "c");
        system.start();
        awaitNodes(3);
        system.put("/file", DATA);
        Await.until("the survivor has a replica", () -> !system.chunks("a").isEmpty());
    }

    @AfterEach
    void stop() throws Exception {
        system.stopAll();
    }

    @Test
    void aRestartedSurvivorBecomesTheClusterAndGrowsAgain() throws Exception {
        assertTrue(system.attempt("node", "promote", "a").err().toString().contains("has a leader"));
        assertEquals(1, system.attempt("node", "promote", "unknown").status());
        system.stop("b", "c", "a");
        system.startNode("a");

        assertTrue(promoteOneOf("a").contains("b, c"));

        awaitNodes(1);
        system.admin("node", "promote", "a");
        system.stop("a");
        system.startNode("a");
        awaitNodes(1);
        system.startNode("d");
        Await.until("the new node has a replica", () -> !system.chunks("d").isEmpty());
        assertWorks();
    }

    @Test
    void anotherSurvivorStaysInTheCluster() throws Exception {
        system.startNode("d");
        Await.until(
                "the new node has reported",
                () -> system.status().getClusters(0).getNodesList().stream()
                        .anyMatch(node -> node.getName().equals("d") && node.getHealth() == Health.HEALTHY));
        system.stop("b", "c");

        assertTrue(promoteOneOf("d", "a").contains("b, c"));

        awaitNodes(2);
        Await.until("both survivors vote", () -> system.admin("node", "list").contains("voter"));
        assertWorks();
    }

    private String promoteOneOf(String... nodes) {
        StringBuilder out = new StringBuilder();
        Await.until(
                "a node is promoted",
                () -> Stream.of(nodes).anyMatch(node -> {
                    CommandRun run = system.attempt("node", "promote", node);
                    out.append(run.out());
                    return run.status() == 0;
                }));
        return out.toString();
    }

    private void assertWorks() throws IOException {
        system.startGateway();
        assertEquals(DATA, system.get("/file"));
        system.put("/new", DATA);
        assertEquals("", system.admin("status", "--lost", "-0"));
        system.admin("fsck");
    }

    private void awaitNodes(int count) {
        Await.until(
                "the cluster has " + count + " nodes",
                () -> system.admin("node", "list", "--json").lines().count() == count);
    }
}
