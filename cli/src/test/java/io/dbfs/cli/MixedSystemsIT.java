package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.dbfs.admin.connection.Polling;
import io.dbfs.cluster.node.NodeServer;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DirectoryLabel;
import io.dbfs.common.FileTrees;
import io.dbfs.files.UpdateRequest;
import io.dbfs.server.LocalSystem;
import io.dbfs.server.Servers;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.FilesClient;
import io.dbfs.testing.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The ways to combine parts of different systems, or of one system at different times. All servers run in this process. */
@Timeout(300)
final class MixedSystemsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, AutoCloseable> running = new LinkedHashMap<>();

    @AfterEach
    void stopAll() throws Exception {
        List<String> names = new ArrayList<>(running.keySet());
        for (int i = names.size() - 1; i >= 0; i--) {
            stop(names.get(i));
        }
    }

    @Test
    void anEmptySupernodeIsRefusedAndTheSystemResumesWhenItsDiskIsBack() throws Exception {
        startSystem("s", "n");
        put("s", "/old", "private");
        String id = systemId("s");
        assertTrue(run("status", "--supernodes", address("s")).contains("System ID: " + id));
        for (String labeled : List.of("s", "n", "n/chunks")) {
            assertEquals(id, DirectoryLabel.SYSTEM.read(directory.resolve(labeled)));
        }

        stop("s");
        move("s", "disk");
        startSupernode("s", "s");

        awaitMismatch("s", id);
        assertNotEquals(id, systemId("s"));
        assertTrue(run("status", "--supernodes", address("s")).contains("No cluster has registered"));

        stop("s");
        FileTrees.delete(directory.resolve("s"));
        move("disk", "s");
        startSupernode("s", "s");
        put("s", "/new", "public");
        assertEquals("private", get("s", "/old"));
    }

    @Test
    void aSupernodeWhoseMetadataIsMissingDoesNotStart() throws Exception {
        startSupernode("s", "s");
        String id = systemId("s");
        stop("s");
        FileTrees.delete(directory.resolve("s/raft"));
        FileTrees.delete(directory.resolve("s/state"));

        assertRefused(id + ", but its metadata is missing", () -> startSupernode("s", "s"));
    }

    @Test
    void aNodeThatIsPointedAtAnotherSystemWaitsAndSaysWhy() throws Exception {
        startSystem("s", "n");
        startSupernode("other", "other");
        String other = systemId("other");
        stopGateway("s");
        stop("n");
        stop("s");

        AtomicReference<String> status = new AtomicReference<>("");
        startNode("n", "other", "n").status().accept(status::set);

        await("the node reports the cause", () -> String.valueOf(status.get()).contains("belongs to system " + other));
        awaitMismatch("other", other);
    }

    @Test
    void swappedDirectoriesAreRefusedAtTheStart() throws Exception {
        startSystem("s", "n");
        awaitServing(startNode("m", "s", "n"));
        stopAll();

        swap("n/chunks", "m/chunks");
        assertRefused("chunks belongs to node first/m", () -> startNode("n", "s", "n"));
        swap("n/chunks", "m/chunks");

        swap("n", "m");
        assertRefused("belongs to node first/m", () -> startNode("n", "s", "n"));
        assertRefused("belongs to node first/n", () -> startNode("m", "s", "n"));
    }

    @Test
    void aCopyOfARunningNodeIsRefused() throws Exception {
        startSystem("s", "n");
        awaitServing(startNode("m", "s", "n"));
        stop("m");
        copy("m", "copy");
        awaitServing(startNode("m", "s", "n"));

        assertRefused("belongs to node first/m", () -> startNode("copy", "s", "n"));

        Path file = directory.resolve("copy.yaml");
        Files.writeString(file, Files.readString(file).replace("name: copy", "name: m"));
        Servers.Server copy = Servers.node(file);
        running.put("copy", copy.handle());
        assertTrue(copy.failed().join().contains("already running at " + address("m")));

        stop("copy");
        String status = run("status", "--supernodes", address("s"));
        assertTrue(status.contains(address("m")) && !status.contains("stopped"), status);
    }

    @Test
    void aCopyOfASupernodeDoesNotStartAtAnotherAddress() throws Exception {
        startSupernode("s", "s");
        stop("s");
        copy("s", "copy");

        assertRefused("belongs to supernode of", () -> startSupernode("copy", "copy"));
    }

    @Test
    void anOlderCopyOfTheSupernodeDoesNotAssignInodeIdsAgain() throws Exception {
        startSystem("s", "n");
        stopAll();
        copy("s", "older");
        startSystem("s", "n");

        put("s", "/later", "private");
        long later = inode("s", "/later");
        stopGateway("s");
        // A node that starts reports at once, and stores the mark in the reply.
        stop("n");
        awaitServing(startNode("n", "s", "n"));
        stopAll();

        FileTrees.delete(directory.resolve("s"));
        move("older", "s");
        startSystem("s", "n");
        put("s", "/new", "");

        assertTrue(inode("s", "/new") > later);
        assertEquals("", get("s", "/new"));
    }

    @Test
    void aBackupIsRestoredOnlyIntoItsOwnSystem() throws Exception {
        startSystem("s", "n");
        String id = systemId("s");
        Path backup = directory.resolve("backup");
        run("backup", "create", backup.toString(), "--supernodes", address("s"), "--timeout", "100s");
        stopAll();
        FileTrees.delete(directory.resolve("s"));
        FileTrees.delete(directory.resolve("n"));
        startSystem("s", "n");
        stopAll();

        for (String server : List.of("s", "n")) {
            FileTrees.delete(directory.resolve(server + "/raft"));
            FileTrees.delete(directory.resolve(server + "/state"));
            String[] restore = {
                "backup",
                "restore",
                backup.toString(),
                directory.resolve(server + ".yaml").toString()
            };
            CommandRun refused = CommandRun.of(restore);
            assertNotEquals(0, refused.status());
            assertTrue(
                    refused.err().toString().contains("is a backup of system " + id),
                    refused.err().toString());
            assertFalse(Files.exists(directory.resolve(server + "/raft")));

            FileTrees.delete(directory.resolve(server));
            run(restore);
            assertEquals(id, DirectoryLabel.SYSTEM.read(directory.resolve(server)));
        }
    }

    /** A gateway is a client like a mount, with the same session and connections. */
    @Test
    void aClientThatOutlivesItsSystemIsRefusedByTheNewOne() throws Exception {
        startSystem("s", "n");
        put("s", "/old", "old");
        String id = systemId("s");
        for (String server : List.of("n", "s")) {
            stop(server);
            move(server, server + ".old");
        }
        startSupernode("s", "s");
        awaitServing(startNode("n", "s", "n"));

        awaitMismatch("s", id);
        assertTrue(run("status", "--supernodes", address("s")).contains("Mounts\n  none"));

        for (String server : List.of("n", "s")) {
            stop(server);
            FileTrees.delete(directory.resolve(server));
            move(server + ".old", server);
        }
        startSupernode("s", "s");
        awaitServing(startNode("n", "s", "n"));
        assertEquals("old", get("s", "/old"));
        stopGateway("s");
    }

    @Test
    void emptyMembersOfASupernodeNeverCreateANewSystem() throws Exception {
        String[] members = {"a", "b", "c"};
        for (String member : members) {
            startSupernode(member, members);
        }
        awaitServing(startNode("n", "a", "n"));
        String id = systemId("a");

        stop("b");
        FileTrees.delete(directory.resolve("b"));
        startSupernode("b", members);
        await("the empty member receives the id", () -> Files.exists(directory.resolve("b/SYSTEM")));
        assertEquals(id, DirectoryLabel.SYSTEM.read(directory.resolve("b")));

        for (String member : List.of("b", "c")) {
            stop(member);
            FileTrees.delete(directory.resolve(member));
        }
        for (String member : List.of("b", "c")) {
            startSupernode(member, members);
            String status =
                    CommandRun.of("status", "--supernodes", address(member)).out();
            assertTrue(
                    status.lines().anyMatch(line -> line.contains(address(member)) && line.contains("refilling")),
                    status);
        }
    }

    @Test
    void aMemberWithTheDirectoryOfAnotherSystemIsKeptOutOfTheGroup() throws Exception {
        startSupernode("c", "c");
        String other = systemId("c");
        stop("c");
        String[] members = {"a", "b", "c"};
        startSupernode("a", members);
        startSupernode("b", members);
        String id = systemId("a");

        startSupernode("c", members);

        awaitMismatch("a", id);
        assertEquals(other, systemId("c"));
    }

    @Test
    void upRefusesADirectoryOfWhichAPartIsMissing() throws Exception {
        Path data = directory.resolve("up");
        running.put("up", LocalSystem.start(data));
        await("a node is in service", () -> NodeServer.wasInService(data.resolve("node-1")));
        stop("up");

        for (List<String> parts :
                List.of(List.of("supernode"), List.of("addresses"), List.of("node-1", "node-2", "node-3"))) {
            for (String part : parts) {
                move("up/" + part, part);
            }
            assertRefused(parts.get(0) + " is missing", () -> LocalSystem.start(data));
            for (String part : parts) {
                assertFalse(Files.exists(data.resolve(part)));
                move(part, "up/" + part);
            }
        }

        FileTrees.delete(data.resolve("node-2"));
        running.put("up", LocalSystem.start(data));
        await("one missing node is rebuilt", () -> NodeServer.wasInService(data.resolve("node-2")));
    }

    private void startSystem(String supernode, String node) throws IOException {
        startSupernode(supernode, supernode);
        awaitServing(startNode(node, supernode, node));
        Gateway gateway = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(address(supernode)), "localhost"));
        running.put(supernode + "-gateway", gateway);
        addresses.put(supernode + "-gateway", "127.0.0.1:" + gateway.port());
        try (FilesClient root = new FilesClient(List.of(address(supernode + "-gateway")), "0:0", PATIENCE)) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/"))
                    .setMode(01777)
                    .build());
        }
    }

    private void startSupernode(String name, String... members) throws IOException {
        String list = String.join(", ", Stream.of(members).map(this::address).toList());
        running.put(
                name,
                Servers.supernode(configure(name, "role: supernode\nmembers: [" + list + "]\n"))
                        .handle());
    }

    private Servers.Server startNode(String name, String supernode, String founder) throws IOException {
        Servers.Server node = Servers.node(configure(
                name,
                "role: node\ncluster: first\nreplicas: 1\nmin_replicas: 1\nname: " + name + "\nhost: " + name
                        + "\nsupernodes: [" + address(supernode) + "]\n"
                        + (name.equals(founder) ? "members: [" + address(name) + "]\n" : "")));
        running.put(name, node.handle());
        return node;
    }

    private Path configure(String name, String settings) throws IOException {
        return Files.writeString(
                directory.resolve(name + ".yaml"),
                settings + "address: " + address(name) + "\ndata: " + directory.resolve(name) + "\n");
    }

    /** The port after that of the address is free as well, for Raft. */
    private String address(String name) {
        while (!addresses.containsKey(name)) {
            int port = nextPort();
            if (nextPort() == port + 1) {
                addresses.put(name, "127.0.0.1:" + port);
            }
        }
        return addresses.get(name);
    }

    private static int nextPort() {
        try {
            return TestPorts.next();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void stop(String name) throws Exception {
        Objects.requireNonNull(running.remove(name)).close();
    }

    private void stopGateway(String supernode) throws Exception {
        stop(supernode + "-gateway");
    }

    private void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    private void swap(String first, String second) throws IOException {
        move(first, "swapped");
        move(second, first);
        move("swapped", second);
    }

    private void copy(String from, String to) throws IOException {
        Path source = directory.resolve(from);
        try (Stream<Path> tree = Files.walk(source)) {
            for (Path path : tree.toList()) {
                Files.copy(path, directory.resolve(to).resolve(source.relativize(path)));
            }
        }
    }

    private void put(String supernode, String path, String text) throws IOException {
        Path local = Files.writeString(directory.resolve("local"), text);
        run("put", local.toString(), path, "--at", address(supernode + "-gateway"));
    }

    private String get(String supernode, String path) throws IOException {
        Path local = directory.resolve("local");
        Files.deleteIfExists(local);
        run("get", path, local.toString(), "--at", address(supernode + "-gateway"));
        return Files.readString(local);
    }

    private long inode(String supernode, String path) {
        String stat = run("stat", path, "--json", "--at", address(supernode + "-gateway"));
        return JsonParser.parseString(stat).getAsJsonObject().get("inode").getAsLong();
    }

    private String systemId(String supernode) {
        String[] status = {"status", "--json", "--supernodes", address(supernode)};
        await("the system has an id", () -> {
            CommandRun run = CommandRun.of(status);
            return run.status() == 0 && run.out().contains("\"system_id\": \"");
        });
        return JsonParser.parseString(run(status))
                .getAsJsonObject()
                .get("system_id")
                .getAsString();
    }

    private void awaitMismatch(String supernode, String id) {
        await("the health error names system " + id, () -> {
            CommandRun health = CommandRun.of("health", "--supernodes", address(supernode));
            return health.status() != 0
                    && health.out().contains("SYSTEM_MISMATCH")
                    && health.out().contains(id);
        });
    }

    private static void awaitServing(Servers.Server node) {
        AtomicReference<String> status = new AtomicReference<>("");
        node.status().accept(status::set);
        await(node.name() + " serves", () -> "serving".equals(status.get()));
    }

    private static void await(String what, BooleanSupplier condition) {
        assertTrue(Polling.await(condition, PATIENCE), what);
    }

    private static void assertRefused(String reason, Executable start) {
        String message =
                String.valueOf(assertThrows(DataDirectoryException.class, start).getMessage());
        assertTrue(message.contains(reason), message);
    }

    private static String run(String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertEquals(0, run.status(), () -> run.out() + run.err());
        return run.out();
    }
}
