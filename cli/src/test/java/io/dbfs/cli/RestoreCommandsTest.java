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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.io.TempDir;

/** {@code dbfs snapshot restore}, {@code undelete} and {@code versions}, against an in-memory system. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@Tag("slow")
final class RestoreCommandsTest {
    private final List<AutoCloseable> system = new ArrayList<>();
    private String gateway = "";

    /** Takes the snapshots "one" and "two" of /d/f, and deletes /d. */
    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        SupernodeServer names = MemorySupernode.start("127.0.0.1:0");
        system.add(0, names);
        system.add(0, MemoryCluster.start("local", 3, List.of(names.address())));
        Gateway started = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(names.address()), "localhost"));
        system.add(0, started);
        gateway = "127.0.0.1:" + started.port();
        try (FilesClient root = new FilesClient(List.of(gateway), "0:0", Duration.ofMinutes(1))) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/"))
                    .setMode(01777)
                    .build());
        }
        refused(1, "there are no snapshots", "undelete", "/d");
        for (String name : List.of("one", "two")) {
            run("put", Files.writeString(directory.resolve(name), name).toString(), "/d/f");
            CommandRun taken = CommandRun.of("snapshot", "create", name, "--supernodes", names.address());
            assertEquals(0, taken.status(), taken.err().toString());
        }
        run("rm", "-r", "/d");
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable one : system) {
            one.close();
        }
    }

    @Test
    void aDeletedFileIsFoundRestoredAndRolledBack() {
        assertTrue(run("versions", "/d/f")
                .matches("(?s) +SNAPSHOT.*one .*/.snapshots/one/d/f\n +two .*/.snapshots/two/d/f\n"));
        assertTrue(
                run("undelete", "/d/f")
                        .matches(
                                "Restored /d/f from the snapshot two \\(.*\\): 1 file, 1 directory, 3 B shared with the snapshot, 0 B copied.\n"));
        refused(1, "/d/f exists; give a new path with --to", "undelete", "/d/f");
        refused(1, "/d/f exists; replace it with --overwrite", "snapshot", "restore", "one", "/d/f");

        assertEquals(
                "{\"path\":\"/d/f\",\"target\":\"/d/f\",\"snapshots\":[{\"name\":\"one\"}],\"files\":1,\"directories\":0,"
                        + "\"shared_bytes\":3,\"copied_bytes\":0}\n",
                run("snapshot", "restore", "one", "/d/f", "--overwrite", "--json")
                        .replaceAll(",\"time\":\"[^\"]+\"", ""));
        assertTrue(run("versions", "/d/f", "--json").contains("{\"snapshot_count\":0,\"current\":true,\"size\":3,"));
    }

    @Test
    void aSnapshotIsSelectedByNameOrTimeAndCanBeDownloaded(@TempDir Path local) throws IOException {
        assertTrue(run("snapshot", "restore", "@2200-01-01", "/d", "--to", "/latest")
                .contains("snapshot two"));
        assertTrue(run("undelete", "/d", "--from", "one", "--to", "/first").contains("snapshot one"));
        assertEquals(
                List.of("/.snapshots/one", "/.snapshots/two"),
                run("ls", "/.snapshots").lines().toList());
        run("get", "-r", "/.snapshots/one/d", local.resolve("d").toString());
        assertEquals("one", Files.readString(local.resolve("d/f")));
    }

    @Test
    void badArgumentsGetOneLine() {
        refused(2, "not a valid time", "snapshot", "restore", "@noon", "/d");
        refused(2, "the snapshot is empty", "undelete", "/d", "--from", "");
        refused(1, "no snapshot named", "snapshot", "restore", "three", "/d");
        refused(1, "no snapshot was taken up to @2001-01-01T23:59:59", "undelete", "/d", "--from", "@2001-01-01");
        refused(1, "/x is in no snapshot", "versions", "/x");
        refused(1, "snapshots are read-only", "rm", "/.snapshots/one/d/f");
    }

    private String run(String... arguments) {
        CommandRun run = attempt(arguments);
        assertEquals(0, run.status(), run.err().toString());
        return run.out();
    }

    private void refused(int status, String part, String... arguments) {
        CommandRun run = attempt(arguments);
        assertEquals(status, run.status(), run.err().toString());
        assertEquals(1, run.err().size(), run.err().toString());
        assertTrue(run.err().get(0).contains(part), run.err().get(0));
    }

    private CommandRun attempt(String... arguments) {
        return CommandRun.of(Stream.concat(Stream.of(arguments), Stream.of("--at", gateway, "--timeout", "1m"))
                .toArray(String[]::new));
    }
}
