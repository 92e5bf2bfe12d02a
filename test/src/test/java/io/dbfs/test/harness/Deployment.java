package io.dbfs.test.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import io.dbfs.cli.Dbfs;
import io.dbfs.common.config.YamlAddresses;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeStatus;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.rpc.Channels;
import io.dbfs.testing.TestPorts;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Supernodes, clusters and one mount on loopback, each process a JVM of its own. Unless a test asks for something else,
 * the system has the default configuration: TLS on every connection, and directory leases.
 */
public final class Deployment implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final int SERVER_HEAP_MEGABYTES = 128;

    private final Path directory;
    private final Path certificates;
    private final Channels channels;
    /** A line of every server's configuration. */
    private final String security;
    /** host:port where each process shows its metrics; empty unless it has certificates. */
    private final List<String> metrics = new ArrayList<>();
    /** host:port of the console of the first supernode process; empty unless it has certificates. */
    private final String console;

    private final List<Server> supernodes;
    private final List<Server> nodes;
    private final MountProcess mount;

    private final List<String> mountOptions;

    private record Server(String api, ServerProcess process) {}

    private Deployment(
            Path directory,
            int supernodeCount,
            List<String> clusters,
            int nodesPerCluster,
            List<String> mountOptions,
            boolean secured)
            throws IOException {
        this.directory = directory;
        certificates = directory.resolve("security");
        channels = secured
                ? new Channels(TestSecurity.create(certificates, Instant.now()).open(Role.ADMIN))
                : new Channels();
        security = secured ? "security: " + certificates : "";
        console = secured ? TestPorts.nextLoopback() : "";
        this.mountOptions = new ArrayList<>(mountOptions);
        if (secured) {
            this.mountOptions.add("security=" + certificates);
        }
        Path mountPoint = Files.createDirectories(directory.resolve("mnt"));
        Files.createDirectories(directory.resolve("log"));
        supernodes = supernodes(supernodeCount);
        nodes = new ArrayList<>();
        for (String cluster : clusters) {
            nodes.addAll(nodes(cluster, nodesPerCluster));
        }
        List<String> ownOptions = new ArrayList<>(this.mountOptions);
        if (secured) {
            ownOptions.add("metrics=" + nextMetrics());
        }
        mount = MountProcess.of("mount", supernodeAddresses(), mountPoint, ownOptions, log("mount"));
    }

    /** Starts everything for one cluster, every mount with these options, and waits until the mount is usable. */
    public static Deployment start(Path directory, int supernodes, int nodes, String... mountOptions)
            throws IOException {
        return start(directory, supernodes, List.of("main"), nodes, mountOptions);
    }

    /** Starts everything and waits until the mount is usable. */
    public static Deployment start(
            Path directory, int supernodes, List<String> clusters, int nodesPerCluster, String... mountOptions)
            throws IOException {
        return started(new Deployment(directory, supernodes, clusters, nodesPerCluster, List.of(mountOptions), true));
    }

    /** Starts a system without TLS. This is only for tests whose subject is such a system. */
    public static Deployment startWithoutTls(Path directory, int supernodes, int nodes, String... mountOptions)
            throws IOException {
        return started(new Deployment(directory, supernodes, List.of("main"), nodes, List.of(mountOptions), false));
    }

    /** Returns the directory that holds a certificate for each role. */
    public SecurityDirectory security() {
        return new SecurityDirectory(certificates);
    }

    /**
     * Runs a command in this JVM as the administrator. If the command has the option {@code --supernodes} and the
     * arguments name no server, the addresses of this system are added.
     */
    public DbfsCommand.Result dbfs(String... arguments) {
        CommandLine command = Dbfs.commandLine();
        for (int i = 0; i < arguments.length && command.getSubcommands().containsKey(arguments[i]); i++) {
            command = Objects.requireNonNull(command.getSubcommands().get(arguments[i]));
        }
        List<String> all = new ArrayList<>(List.of(arguments));
        if (command.getCommandSpec().findOption("--supernodes") != null
                && Collections.disjoint(all, List.of("--supernodes", "--at"))) {
            all.addAll(List.of("--supernodes", addresses()));
        }
        return DbfsCommand.runInProcess(certificates, all.toArray(String[]::new));
    }

    private String nextMetrics() throws IOException {
        String address = TestPorts.nextLoopback();
        metrics.add(address);
        return address;
    }

    /** Lines of a server's configuration that are not about its role. */
    private String common() throws IOException {
        return security.isEmpty() ? "" : security + "\nmetrics: " + YamlAddresses.value(nextMetrics());
    }

    private static Deployment started(Deployment deployment) {
        try {
            deployment.startEverything();
        } catch (AssertionError | RuntimeException e) {
            deployment.close();
            throw e;
        }
        return deployment;
    }

    /** The mounted directory. */
    public Path mount() {
        return mount.path();
    }

    /** "host:port" of the metrics of each process; only of a system with certificates. */
    public List<String> metrics() {
        return List.copyOf(metrics);
    }

    /** "host:port" of the web console; only of a system with certificates. */
    public String console() {
        return console;
    }

    /** "host:port" of each supernode process. */
    public List<String> supernodeAddresses() {
        return supernodes.stream().map(Server::api).toList();
    }

    /** Runs a command that makes a token, and returns that. */
    public String token(String... arguments) {
        DbfsCommand.Result result =
                dbfs(Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new));
        assertEquals(0, result.status(), result::err);
        return JsonParser.parseString(result.out())
                .getAsJsonObject()
                .get("token")
                .getAsString();
    }

    public ServerProcess mountProcess() {
        return mount.process();
    }

    /** Mounts once more, on a directory of this name and with more options; close it. */
    public MountProcess anotherMount(String name, String... options) throws IOException {
        List<String> all =
                Stream.concat(mountOptions.stream(), Stream.of(options)).toList();
        return MountProcess.start(supernodeAddresses(), directory.resolve(name), all, log(name));
    }

    /** Starts one more supernode process, which waits to be added; returns its address. Not known to nodes and mounts. */
    public String startSupernode(String name) throws IOException {
        String api = TestPorts.nextLoopback();
        Path config = directory.resolve(name + ".yaml");
        Files.writeString(
                config, """
                role: supernode
                address: %s
                data: %s
                join: true
                %s
                """.formatted(member(api, TestPorts.nextLoopback()), directory.resolve(name), security));
        Server server = new Server(api, server(name, "supernode", config));
        supernodes.add(server);
        server.process().start();
        return api;
    }

    /** Starts the nodes of one more cluster and returns them. */
    public List<ServerProcess> startCluster(String name, int count) throws IOException {
        List<Server> added = nodes(name, count);
        nodes.addAll(added);
        added.forEach(node -> node.process().start());
        return added.stream().map(Server::process).toList();
    }

    /** The supernode process at an address. */
    public ServerProcess supernode(String api) {
        return find(supernodes, api);
    }

    /** A gateway's process with these lines in its configuration, not started; close it. */
    public GatewayProcess gateway(String name, String... settings) throws IOException {
        String address = TestPorts.nextLoopback();
        Path config = directory.resolve(name + ".yaml");
        Files.writeString(config, """
                role: gateway
                address: %s
                supernodes: %s
                %s
                %s
                """.formatted(
                        YamlAddresses.value(address), addressList(), security, String.join("\n", settings)));
        return new GatewayProcess(address, server(name, "gateway", config));
    }

    /** The storage driver of an orchestrator, not started; close it. */
    public ServerProcess storageDriver(Path socket, String node) throws IOException {
        // The driver finds the system and its certificates in client.yaml, as on a host that has joined.
        Path home = directory.resolve("csi-home");
        Files.writeString(
                Files.createDirectories(home.resolve(".config/dbfs")).resolve("client.yaml"),
                "supernodes: " + addressList() + "\n" + security + "\n");
        List<String> flags = new ArrayList<>(SharedClasses.flags());
        flags.add("-Duser.home=" + home);
        List<String> arguments = List.of(
                "csi",
                "--endpoint",
                "unix://" + socket,
                "--mount",
                mount().toString(),
                "--node-id",
                node,
                "--kubelet-plugins",
                socket.resolveSibling("").toString());
        return new ServerProcess("csi", log("csi"), () -> DbfsCommand.builder(flags, SERVER_HEAP_MEGABYTES, arguments));
    }

    /** A gateway at host:port. */
    public record GatewayProcess(String address, ServerProcess process) {}

    /** The supernode process that leads now. */
    public ServerProcess leadingSupernode() {
        String leader = awaitLeader(
                "a supernode leads",
                () -> status().getSupernodesList().stream()
                        .filter(SupernodeStatus::getLeads)
                        .map(SupernodeStatus::getAddress));
        return find(supernodes, leader);
    }

    /** The node that leads the first cluster now. */
    public ServerProcess leadingNode() {
        return find(
                nodes,
                awaitLeader(
                        "the cluster has a leader", () -> Stream.of(cluster().getLeader())));
    }

    /** The storage node of this name. */
    public ServerProcess node(String name) {
        return nodes.stream()
                .map(Server::process)
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no node " + name));
    }

    /** A node of the first cluster that does not lead it. */
    public ServerProcess followingNode() {
        return followingNodes().get(0);
    }

    /** Every node of the first cluster that does not lead it. */
    public List<ServerProcess> followingNodes() {
        ServerProcess leader = leadingNode();
        return nodes.stream()
                .map(Server::process)
                .filter(node -> node != leader)
                .toList();
    }

    /** Every supernode and node. */
    public List<ServerProcess> servers() {
        return Stream.concat(supernodes.stream(), nodes.stream())
                .map(Server::process)
                .toList();
    }

    /** What the supernode's leader tells. */
    public GetStatusReply status() {
        StatusRuntimeException last = null;
        for (Server supernode : supernodes) {
            try {
                GetStatusReply reply = RegistryGrpc.newBlockingStub(channels.control(supernode.api()))
                        .withDeadlineAfter(2, TimeUnit.SECONDS)
                        .getStatus(GetStatusRequest.getDefaultInstance());
                if (!reply.getRefusal().getNotLeader()) {
                    return reply;
                }
            } catch (StatusRuntimeException e) {
                last = e;
            }
        }
        throw new IllegalStateException("no supernode leads", last);
    }

    /** Waits until every node is heard and every chunk has its copies. */
    public void awaitHealthy() {
        Await.until("all nodes healthy, all chunks with their copies", START_TIMEOUT, () -> {
            GetStatusReply status = status();
            List<NodeStatus> seen = status.getClustersList().stream()
                    .flatMap(cluster -> cluster.getNodesList().stream())
                    .toList();
            return seen.size() == nodes.size()
                    && seen.stream().allMatch(node -> node.getHealth() == Health.HEALTHY)
                    && status.getClustersList().stream()
                            .allMatch(cluster -> !cluster.getLeader().isEmpty()
                                    && cluster.getFigures().getChunksBelowCopies() == 0);
        });
    }

    /** Waits until a file is there, as a program on the mount makes it. */
    public void awaitFile(String name) {
        Await.until(
                name + " exists",
                START_TIMEOUT,
                () -> Shell.tryRun(mount(), Duration.ofSeconds(10), "test -e '" + name + "'")
                                .status()
                        == 0);
    }

    /** Ends the mount in order and mounts anew, so that nothing is answered from its caches. */
    public void remount() {
        mount.process().stop();
        mount.start();
    }

    /** kill -9 of every process. */
    public void killEverything() {
        all().filter(ServerProcess::isAlive).forEach(ServerProcess::kill);
        mount.detach();
    }

    /** Starts whatever does not run, and waits until the mount is usable. */
    public void startEverything() {
        restart();
        mount.start();
    }

    /** Starts the servers that do not run, and waits until everything is healthy. */
    public void restart() {
        servers().stream().filter(process -> !process.isAlive()).forEach(ServerProcess::start);
        try {
            awaitHealthy();
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + logs(), e);
        }
    }

    @Override
    public void close() {
        mount.close();
        all().forEach(ServerProcess::close);
        channels.close();
    }

    /** The end of every process's log, for a failure's message. */
    public String logs() {
        return all().map(process -> "--- " + process.name() + "\n" + tail(process.log()))
                .collect(Collectors.joining("\n"));
    }

    private static String tail(String log) {
        List<String> lines = log.lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
    }

    private Stream<ServerProcess> all() {
        return Stream.concat(
                Stream.of(mount.process()),
                Stream.concat(nodes.stream(), supernodes.stream()).map(Server::process));
    }

    private ClusterStatus cluster() {
        return status().getClusters(0);
    }

    private interface Leaders {
        Stream<String> now();
    }

    private static String awaitLeader(String what, Leaders leaders) {
        String[] found = {""};
        Await.until(what, START_TIMEOUT, () -> {
            found[0] = leaders.now().findFirst().orElse("");
            return !found[0].isEmpty();
        });
        return found[0];
    }

    private static ServerProcess find(List<Server> servers, String api) {
        return servers.stream()
                .filter(server -> server.api().equals(api))
                .map(Server::process)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no process serves " + api));
    }

    private String addresses() {
        return supernodes.stream().map(Server::api).collect(Collectors.joining(","));
    }

    private String addressList() {
        return YamlAddresses.list(supernodeAddresses());
    }

    private List<Server> supernodes(int count) throws IOException {
        List<String> apis = loopback(count);
        List<String> rafts = loopback(count);
        String members = IntStream.range(0, count)
                .mapToObj(i -> "  - " + member(apis.get(i), rafts.get(i)))
                .collect(Collectors.joining("\n"));
        List<Server> result = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "supernode" + (i + 1);
            Path config = directory.resolve(name + ".yaml");
            Files.writeString(config, """
                        role: supernode
                        address: %s
                        data: %s
                        members:
                        %s
                        %s
                        """.formatted(
                    member(apis.get(i), rafts.get(i)),
                    directory.resolve(name),
                    members,
                    common() + (i == 0 && !console.isEmpty() ? "\nconsole: " + YamlAddresses.value(console) : "")));
            result.add(new Server(apis.get(i), server(name, "supernode", config)));
        }
        return result;
    }

    private List<Server> nodes(String cluster, int count) throws IOException {
        List<String> apis = loopback(count);
        List<String> rafts = loopback(count);
        String members = IntStream.range(0, count)
                .mapToObj(i -> "  - " + member(apis.get(i), rafts.get(i)))
                .collect(Collectors.joining("\n"));
        List<Server> result = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = cluster + (i + 1);
            Path config = directory.resolve(name + ".yaml");
            Files.writeString(config, """
                role: node
                cluster: %s
                name: %s
                address: %s
                supernodes: %s
                data: %s
                members:
                %s
                %s
                """.formatted(
                            cluster,
                            name,
                            member(apis.get(i), rafts.get(i)),
                            addressList(),
                            directory.resolve(name),
                            members,
                            common()));
            result.add(new Server(apis.get(i), server(name, "node", config)));
        }
        return result;
    }

    private static String member(String api, String raft) {
        return YamlAddresses.value(api + "/" + raft.substring(raft.lastIndexOf(':') + 1));
    }

    private static List<String> loopback(int count) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            addresses.add(TestPorts.nextLoopback());
        }
        return addresses;
    }

    private ServerProcess server(String name, String role, Path config) {
        return new ServerProcess(name, log(name), SERVER_HEAP_MEGABYTES, List.of(role, "-c", config.toString()));
    }

    private Path log(String name) {
        return directory.resolve("log").resolve(name + ".log");
    }
}
