package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.dbfs.admin.AdminClient;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.files.UpdateRequest;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.server.Servers;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.client.FilesClient;
import io.dbfs.testing.Await;
import io.dbfs.testing.TestPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A supernode process, the nodes of one cluster and a gateway, all in this process and with their data on disk. */
final class DiskSystem {
    static final String SUPERNODE = "supernode";
    private static final String GATEWAY = "gateway";

    private final Path directory;
    private final List<String> nodes;
    private final String supernode = address();
    private final Map<String, AutoCloseable> running = new LinkedHashMap<>();
    private String gateway = "";

    /** Writes the configuration files. Every node is on its own host and stores a replica of every chunk. */
    DiskSystem(Path directory, String... nodes) throws IOException {
        this.directory = directory;
        this.nodes = List.of(nodes);
        Files.writeString(
                file(SUPERNODE),
                "role: supernode\naddress: " + supernode + "\ndata: " + directory.resolve(SUPERNODE) + "\n");
        List<String> members = new ArrayList<>();
        while (members.size() < nodes.length) {
            members.add(address());
        }
        for (int at = 0; at < nodes.length; at++) {
            configure(nodes[at], members.get(at), "members: " + members + "\n");
        }
    }

    private void configure(String node, String address, String more) throws IOException {
        Files.writeString(
                file(node),
                "role: node\ncluster: main\nmin_replicas: 1\nreplicas: " + nodes.size() + "\nname: " + node + "\nhost: "
                        + node + "\naddress: " + address + "\nsupernodes: [" + supernode + "]\ndata: "
                        + directory.resolve(node) + "\n" + more);
    }

    /** Returns an address whose next port is free as well. */
    private static String address() throws IOException {
        while (true) {
            int port = TestPorts.next();
            if (TestPorts.next() == port + 1) {
                return "127.0.0.1:" + port;
            }
        }
    }

    private Path file(String server) {
        return directory.resolve(server + ".yaml");
    }

    void start() throws IOException {
        running.put(SUPERNODE, Servers.supernode(file(SUPERNODE)).handle());
        for (String node : nodes) {
            startNode(node);
        }
        Await.until(
                "the cluster has a leader at the newest feature level",
                () -> status().getClustersList().stream()
                        .anyMatch(cluster -> cluster.getFeatureLevel() == FeatureLevel.NEWEST));
        startGateway();
    }

    /** Starts a node again, or adds a new one. */
    void startNode(String node) throws IOException {
        if (Files.notExists(file(node))) {
            configure(node, address(), "");
        }
        running.put(node, Servers.node(file(node)).handle());
    }

    void startGateway() throws IOException {
        Gateway started = Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(supernode), "localhost"));
        running.put(GATEWAY, started);
        gateway = "127.0.0.1:" + started.port();
        try (FilesClient root = new FilesClient(List.of(gateway), "0:0", Duration.ofMinutes(2))) {
            root.update(UpdateRequest.newBuilder()
                    .setPath(ByteString.copyFromUtf8("/"))
                    .setMode(01777)
                    .build());
        }
    }

    /** Stops the gateway and these servers. */
    void stop(String... servers) throws Exception {
        for (String name : Lists.asList(GATEWAY, servers)) {
            AutoCloseable server = running.remove(name);
            if (server != null) {
                server.close();
            }
        }
    }

    void stopAll() throws Exception {
        stop(Lists.reverse(List.copyOf(running.keySet())).toArray(String[]::new));
    }

    void backUp() {
        admin("backup", "create", directory.resolve("backup").toString(), "--keep-snapshot", "0");
    }

    /** Restores these servers from the backup, and restarts the system. */
    void restore(String... servers) throws Exception {
        stopAll();
        for (String server : servers) {
            succeeded(CommandRun.of(
                    "backup",
                    "restore",
                    "--replace",
                    directory.resolve("backup").toString(),
                    file(server).toString()));
        }
        start();
    }

    GetStatusReply status() {
        try (AdminClient admin =
                new AdminClient(List.of(supernode), Duration.ofSeconds(100), TransportSecurity.off())) {
            return admin.statusFromLeader();
        }
    }

    CommandRun attempt(String... arguments) {
        return run(arguments, "--supernodes", supernode, "--timeout", "100s");
    }

    @CanIgnoreReturnValue
    String admin(String... arguments) {
        return succeeded(attempt(arguments));
    }

    @CanIgnoreReturnValue
    String files(String... arguments) {
        return succeeded(run(arguments, "--at", gateway));
    }

    void put(String path, String text) throws IOException {
        files("put", Files.writeString(directory.resolve("upload"), text).toString(), path);
    }

    String get(String path) throws IOException {
        Path local = directory.resolve("download");
        Files.deleteIfExists(local);
        files("get", path, local.toString());
        return Files.readString(local);
    }

    /** Returns the chunk files of a node. */
    Set<File> chunks(String node) {
        return Stream.of(directory.resolve(node + "/chunks").toFile().listFiles(File::isDirectory))
                .flatMap(folder -> Stream.of(folder.listFiles()))
                .collect(Collectors.toSet());
    }

    private static CommandRun run(String[] arguments, String... more) {
        return CommandRun.of(
                Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new));
    }

    @CanIgnoreReturnValue
    private static String succeeded(CommandRun run) {
        assertEquals(0, run.status(), run::toString);
        return run.out();
    }
}
