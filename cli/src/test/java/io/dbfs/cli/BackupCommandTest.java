package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.Polling;
import io.dbfs.common.FileTrees;
import io.dbfs.common.config.Quantities;
import io.dbfs.files.UpdateRequest;
import io.dbfs.server.Servers;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.FilesClient;
import io.dbfs.testing.Await;
import io.dbfs.testing.LiveFiles;
import io.dbfs.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup and restore of a system on disk: a supernode process and a node, all in this process. */
final class BackupCommandTest {
    private static final int FILE_BYTES = 3_000_000;

    @TempDir
    Path directory;

    private final List<AutoCloseable> servers = new ArrayList<>();
    private String gateway;
    private String supernode;
    private List<String> nodes;

    @BeforeEach
    void start() throws IOException {
        supernode = pair();
        nodes = List.of(pair());
        Files.writeString(
                directory.resolve("supernode.yaml"),
                "role: supernode\naddress: " + supernode + "\ndata: " + directory.resolve("supernode") + "\n");
        for (String node : nodes) {
            String name = nameOf(node);
            Files.writeString(
                    directory.resolve(name + ".yaml"),
                    "role: node\ncluster: first\nreplicas: 1\nmin_replicas: 1\nname: " + name + "\naddress: " + node
                            + "\nhost: " + name
                            + "\nsupernodes: [" + supernode + "]\nmembers: [" + String.join(", ", nodes) + "]\ndata: "
                            + directory.resolve(name) + "\n");
        }
        startServers();
    }

    /** An address whose next port is free as well. */
    private static String pair() throws IOException {
        while (true) {
            int port = TestPorts.next();
            if (TestPorts.next() == port + 1) {
                return "127.0.0.1:" + port;
            }
        }
    }

    private static String nameOf(String node) {
        return "disk-" + node.substring(node.indexOf(':') + 1);
    }

    private void startServers() throws IOException {
        servers.add(0, Servers.supernode(directory.resolve("supernode.yaml")).handle());
        for (String node : nodes) {
            servers.add(
                    0, Servers.node(directory.resolve(nameOf(node) + ".yaml")).handle());
        }
        // One of its own: it ends its locks when it is closed, while the nodes still run.
        Gateway started = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"));
        servers.add(0, started);
        gateway = "127.0.0.1:" + started.port();
        try (FilesClient root = new FilesClient(List.of(gateway), "0:0", Duration.ofMinutes(2))) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/"))
                    .setMode(01777)
                    .build());
        }
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable server : servers) {
            server.close();
        }
        servers.clear();
    }

    @Test
    void aSystemComesBackFromItsBackupAndItsChunks() throws Exception {
        byte[] large = new byte[FILE_BYTES];
        new Random(1).nextBytes(large);
        Path local = Files.write(directory.resolve("large"), large);
        Files.writeString(directory.resolve("small"), "a few bytes");
        run("put", local.toString(), "/d/large", "--at", gateway);
        run("put", directory.resolve("small").toString(), "/d/e/small", "--at", gateway);
        Set<Path> chunks = chunks();
        run("put", local.toString(), "/d/lost", "--at", gateway);
        Set<Path> lost = chunks();
        lost.removeAll(chunks);

        Path backup = directory.resolve("backup");
        String created = run("backup", "create", backup.toString(), "--supernodes", supernode, "--timeout", "100s");
        assertTrue(created.contains("files: 3, directories: 4, size: 5.7 MiB"), created);
        long stored =
                Stream.of(backup.toFile().listFiles()).mapToLong(File::length).sum();
        assertTrue(created.contains(Quantities.describeBytes(stored) + " of metadata"), created);
        assertTrue(created.contains("File contents are not included"), created);
        assertEquals(created, run("backup", "verify", backup.toString()));
        chunks = chunks();
        run("put", local.toString(), "/d/later", "--at", gateway);
        Set<Path> later = chunks();
        later.removeAll(chunks);

        stop();
        for (Path chunk : lost) {
            Files.delete(chunk);
        }
        FileTrees.delete(directory.resolve("supernode"));
        loseAllButChunks();
        run(
                "backup",
                "restore",
                backup.toString(),
                directory.resolve("supernode.yaml").toString(),
                nodeData() + ".yaml");
        startServers();

        Files.delete(local);
        Files.delete(directory.resolve("small"));
        run("get", "/d/large", "/d/e/small", directory.toString(), "--at", gateway);
        assertArrayEquals(large, Files.readAllBytes(local));
        assertEquals("a few bytes", Files.readString(directory.resolve("small")));
        run("put", local.toString(), "/d/new", "--at", gateway);
        assertEquals(
                Set.of("/d/e", "/d/large", "/d/lost", "/d/new"),
                Set.of(run("ls", "/d", "--at", gateway).split("\n")));
        assertTrue(Polling.await(() -> isLost("/d/lost"), Duration.ofMinutes(2)), "the lost file is named");
        assertTrue(chunks().containsAll(later), "chunks written after the backup are kept");
    }

    @Test
    @Tag("slow")
    void aSystemWithoutTlsComesBackFromAScheduledBackup() throws Exception {
        put("first", "/d/file");
        stop();
        Path configuration = directory.resolve("supernode.yaml");
        Files.writeString(configuration, "backup_interval: 1s\nbackup_keep: 100\n", StandardOpenOption.APPEND);
        startServers();
        Pattern first = Pattern.compile("/\\S+/backups/000001-\\S+");
        Supplier<Matcher> listed =
                () -> first.matcher(run("backup", "list", "--supernodes", supernode, "--timeout", "100s"));
        Await.until("a backup is listed", () -> listed.get().find());
        String backup = listed.get().results().findFirst().orElseThrow().group();
        stop();

        FileTrees.delete(directory.resolve("supernode/raft"));
        FileTrees.delete(directory.resolve("supernode/state"));
        loseAllButChunks();
        run("backup", "restore", backup, configuration.toString(), nodeData() + ".yaml");
        startServers();

        assertEquals("first", content("/d/file"));
    }

    @Test
    void theSupernodeAloneIsRestoredAndFilesKeepWhatWasWrittenLater() throws Exception {
        Path backup = backUpAndGoOn();
        FileTrees.delete(directory.resolve("supernode"));
        run(
                "backup",
                "restore",
                backup.toString(),
                directory.resolve("supernode.yaml").toString());
        startServers();
        assertEquals(Set.of("/d/changed", "/d/removed"), names());
        assertEquals("changed", content("/d/changed"));
        // The cluster deletes contents some time after their name is gone.
        assertTrue(Set.of("", "removed").contains(content("/d/removed")));
        assertNewFilesWork();
    }

    @Test
    @Tag("slow")
    void replacedMetadataIsNamedAndCanBeDeleted() throws Exception {
        Path backup = backUpAndGoOn();
        String out = run(
                "backup",
                "restore",
                backup.toString(),
                directory.resolve("supernode.yaml").toString(),
                "--replace");
        List<Path> replaced = Pattern.compile("/\\S+\\.replaced-\\d+")
                .matcher(out)
                .results()
                .map(found -> Path.of(found.group()))
                .toList();
        assertEquals(2, replaced.size(), out);
        for (Path path : replaced) {
            assertTrue(Files.isDirectory(path), out);
            FileTrees.delete(path);
        }
        startServers();
        assertEquals(Set.of("/d/changed", "/d/removed"), names());
    }

    @Test
    @Tag("slow")
    void aClusterAloneIsRestoredAndFilesHaveWhatWasInTheBackup() throws Exception {
        Path backup = backUpAndGoOn();
        loseAllButChunks();
        run("backup", "restore", backup.toString(), nodeData() + ".yaml");
        startServers();
        assertEquals(Set.of("/d/changed", "/d/later"), names());
        assertEquals("first", content("/d/changed"));
        assertEquals("", content("/d/later"));
        assertNewFilesWork();
    }

    /** Makes a backup, changes, removes and adds a file, and stops the system; returns the backup. */
    private Path backUpAndGoOn() throws Exception {
        put("first", "/d/changed");
        put("removed", "/d/removed");
        Path backup = directory.resolve("backup");
        run("backup", "create", backup.toString(), "--supernodes", supernode, "--timeout", "100s");
        run("update", "/d/changed", "--at", gateway, "--write", text("changed").toString());
        run("rm", "/d/removed", "--at", gateway);
        put("later", "/d/later");
        stop();
        return backup;
    }

    private void assertNewFilesWork() throws IOException {
        put("new", "/d/new");
        assertEquals("new", content("/d/new"));
        put("again", "/d/changed");
        assertEquals("again", content("/d/changed"));
    }

    private Path text(String text) throws IOException {
        return Files.writeString(directory.resolve("text"), text);
    }

    private void put(String text, String path) throws IOException {
        run("put", text(text).toString(), path, "--at", gateway);
    }

    private String content(String path) throws IOException {
        Path local = directory.resolve("content");
        Files.deleteIfExists(local);
        run("get", path, local.toString(), "--at", gateway);
        return Files.readString(local);
    }

    private Set<String> names() {
        return Set.of(run("ls", "/d", "--at", gateway).split("\n"));
    }

    private void loseAllButChunks() throws IOException {
        try (Stream<Path> children = Files.list(nodeData())) {
            for (Path child : children.toList()) {
                if (!child.endsWith("chunks")) {
                    FileTrees.delete(child);
                }
            }
        }
    }

    private Set<Path> chunks() {
        return new HashSet<>(LiveFiles.find(nodeData().resolve("chunks"), Integer.MAX_VALUE, _ -> true));
    }

    private Path nodeData() {
        return directory.resolve(nameOf(nodes.get(0)));
    }

    private boolean isLost(String path) {
        return CommandRun.of("status", "--lost", "--supernodes", supernode, "--timeout", "100s")
                .out()
                .contains(path);
    }

    private static String run(String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertEquals(List.of(), run.err());
        assertEquals(0, run.status());
        return run.out();
    }
}
