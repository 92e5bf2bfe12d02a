package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.files.UpdateRequest;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.FilesClient;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** {@code dbfs snapshot schedule} and {@code dbfs quota}, against an in-memory system. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Tag("slow")
final class SpaceCommandsTest {
    private final List<AutoCloseable> system = new ArrayList<>();
    private String supernode = "";

    @BeforeAll
    void start() throws IOException {
        SupernodeServer names = MemorySupernode.start("127.0.0.1:0");
        system.add(0, names);
        supernode = names.address();
        system.add(0, MemoryCluster.start("local", 3, List.of(supernode)));
        Gateway gateway = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"));
        system.add(0, gateway);
        String address = "127.0.0.1:" + gateway.port();
        try (FilesClient root = new FilesClient(List.of(address), "0:0", Duration.ofMinutes(1))) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/"))
                    .setMode(01777)
                    .build());
        }
        CommandRun made = CommandRun.of("mkdir", "-p", "/q/plain/copy", "--at", address, "--timeout", "1m");
        assertEquals(0, made.status(), made.err().toString());
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable one : system) {
            one.close();
        }
    }

    @Test
    void rulesThatDeleteSnapshotsNeedConfirmation() {
        run("snapshot", "schedule", "--every", "10s:100");
        Await.until("two snapshots were taken", Duration.ofMinutes(1), () -> scheduled() >= 2);
        run("snapshot", "schedule", "--every", "10s:50");
        run("snapshot", "schedule", "--off");

        CommandRun refused = attempt("snapshot", "schedule", "--daily", "1");
        assertEquals(1, refused.status());
        assertTrue(
                refused.err().get(0).matches(".*would delete .*auto-.*--yes"),
                refused.err().toString());
        assertEquals(2, attempt("snapshot", "schedule", "--every", "1s:1").status());
        assertEquals("Schedule: none\n", run("snapshot", "schedule"));
        assertTrue(scheduled() >= 2);

        assertEquals("Schedule: daily, keep 1\n", run("snapshot", "schedule", "--daily", "1", "--yes"));
        Await.until("one snapshot is left", Duration.ofMinutes(1), () -> scheduled() == 1);
    }

    @Test
    void aDirectoryIsShownWithTheQuotasAboveIt() {
        run("quota", "set", "/q", "--bytes", "1G");
        run("quota", "set", "/", "--inodes", "500");
        assertEquals(
                List.of("DIRECTORY", "/q/plain/copy", "/q", "/"), firstColumn(run("quota", "get", "/q/plain/copy")));
        String json = run("quota", "get", "/q", "--json");
        assertTrue(json.matches("(?s).*\"limit_bytes\": 1073741824.*\"above\".*\"limit_inodes\": 500.*"), json);
        assertEquals(List.of("USER", "user"), firstColumn(run("quota", "get", "--user", "1234")));
    }

    private static List<String> firstColumn(String table) {
        return table.lines().map(line -> line.strip().replaceFirst(" .*", "")).toList();
    }

    private long scheduled() {
        return run("snapshot", "list")
                .lines()
                .filter(line -> line.contains("auto-"))
                .count();
    }

    private String run(String... arguments) {
        CommandRun run = attempt(arguments);
        assertEquals(0, run.status(), run.err().toString());
        return run.out();
    }

    private CommandRun attempt(String... arguments) {
        return CommandRun.of(
                Stream.concat(Stream.of(arguments), Stream.of("--supernodes", supernode, "--timeout", "1m"))
                        .toArray(String[]::new));
    }
}
