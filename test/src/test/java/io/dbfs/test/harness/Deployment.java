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
import io.dbfs.test.harness.LoopbackSystem.GatewayProcess;
import io.dbfs.test.harness.LoopbackSystem.Server;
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
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Supernodes, clusters and one mount on loopback, each process a JVM of its own. Unless a test asks for something else,
 * the system has the default configuration: TLS on every connection, directory leases, and mounts with a keeper.
 */
public final class Deployment implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    private final Path directory;
    private final Path certificates;
    private final Channels channels;
    /** host:port of the console of the first supernode process; empty unless it has certificates. */
    private final String console;

    private final LoopbackSystem system;
    private final MountProcess mount;

    private final List<String> mountOptions;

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
        console = secured ? TestPorts.nextLoopback() : "";
        this.mountOptions = mountOptions;
        system = new LoopbackSystem(
                directory,
                DbfsCommand.DAEMONS,
                TestPorts::nextLoopback,
                secured ? Optional.of(certificates) : Optional.empty(),
                secured);
        system.addSupernodes(supernodeCount, secured ? "console: " + YamlAddresses.value(console) : "");
        for (String cluster : clusters) {
            system.addCluster(cluster, nodesPerCluster, "");
        }
        mount = system.mainMount("mnt", mountOptions);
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

    /** Starts one supernode process and one cluster, whose nodes each claim to be on a host of their own. */
    public static Deployment startOnSeparateHosts(Path directory, int nodes) throws IOException {
        return startWithSettings(directory, nodes, node -> "host: " + node);
    }

    /** Starts one supernode process and one cluster, whose nodes get further settings by their names. */
    public static Deployment startWithSettings(Path directory, int nodes, UnaryOperator<String> settings)
            throws IOException {
        Deployment deployment = new Deployment(directory, 1, List.of(), nodes, List.of(), true);
        var _ = deployment.system.addCluster("main", nodes, settings);
        return started(deployment);
    }

    /** Starts three supernode processes and three nodes, of which the first serves S3. */
    static Deployment startWithS3(Path directory) throws IOException {
        Deployment deployment = new Deployment(directory, 3, List.of(), 0, List.of(), true);
        String s3 = "s3: " + YamlAddresses.value(TestPorts.nextLoopback());
        List<Server> _ = deployment.system.addCluster("main", 3, node -> node.equals("main1") ? s3 : "");
        return started(deployment);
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
        CommandLine command = Dbfs.commandLineFor(arguments);
        for (int i = 0; i < arguments.length && command.getSubcommands().containsKey(arguments[i]); i++) {
            command = Objects.requireNonNull(command.getSubcommands().get(arguments[i]));
        }
        List<String> all = new ArrayList<>(List.of(arguments));
        if (command.getCommandSpec().findOption("--supernodes") != null
                && Collections.disjoint(all, List.of("--supernodes", "--at"))) {
            all.addAll(List.of("--supernodes", String.join(",", supernodeAddresses())));
        }
        return DbfsCommand.runInProcess(certificates, all.toArray(String[]::new));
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
        return system.metrics();
    }

    /** "host:port" of the web console; only of a system with certificates. */
    public String console() {
        return console;
    }

    /** "host:port" of each supernode process. */
    public List<String> supernodeAddresses() {
        return system.supernodeAddresses();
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
        MountProcess another = system.mount(name, all);
        another.start();
        return another;
    }

    /** Starts one more supernode process, which waits to be added; returns its address. Not known to nodes and mounts. */
    public String startSupernode(String name) throws IOException {
        Server server = system.addJoiningSupernode(name);
        server.process().start();
        return server.api();
    }

    /** Starts the nodes of one more cluster and returns them. */
    public List<ServerProcess> startCluster(String name, int count) throws IOException {
        List<Server> added = system.addCluster(name, count, "");
        added.forEach(node -> node.process().start());
        return added.stream().map(Server::process).toList();
    }

    /** The supernode process at an address. */
    public ServerProcess supernode(String api) {
        return find(system.supernodes(), api);
    }

    /** A gateway's process with these lines in its configuration, not started; close it. */
    public GatewayProcess gateway(String name, String... settings) throws IOException {
        return system.gateway(name, DbfsCommand.DAEMONS, String.join("\n", settings));
    }

    /** The storage driver of an orchestrator, not started; close it. */
    public ServerProcess storageDriver(Path socket, String node) throws IOException {
        // The driver finds the system and its certificates in client.yaml, as on a host that has joined.
        Path home = directory.resolve("csi-home");
        Files.writeString(
                Files.createDirectories(home.resolve(".config/dbfs")).resolve("client.yaml"),
                system.supernodesLine() + "\n" + system.securityLine() + "\n");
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
        return new ServerProcess(
                "csi",
                system.log("csi"),
                () -> DbfsCommand.builder(flags, DbfsCommand.SERVER_HEAP_MEGABYTES, arguments));
    }

    /** The supernode process that leads now. */
    public ServerProcess leadingSupernode() {
        String leader = awaitLeader(
                "a supernode leads",
                () -> status().getSupernodesList().stream()
                        .filter(SupernodeStatus::getLeads)
                        .map(SupernodeStatus::getAddress));
        return find(system.supernodes(), leader);
    }

    /** The node that leads the first cluster now. */
    public ServerProcess leadingNode() {
        return find(
                system.nodes(),
                awaitLeader(
                        "the cluster has a leader", () -> Stream.of(cluster().getLeader())));
    }

    /** Returns the data directory of a supernode process or a node. */
    public Path dataOf(ServerProcess server) {
        return directory.resolve(server.name());
    }

    /** The storage node of this name. */
    public ServerProcess node(String name) {
        return system.nodes().stream()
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
        return system.nodes().stream()
                .map(Server::process)
                .filter(node -> node != leader)
                .toList();
    }

    /** Every supernode and node. */
    public List<ServerProcess> servers() {
        return system.servers();
    }

    /** What the supernode's leader tells. */
    public GetStatusReply status() {
        StatusRuntimeException last = null;
        for (Server supernode : system.supernodes()) {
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
            return seen.size() == system.nodes().size()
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
        return all().map(process -> "--- " + process.name() + "\n" + process.logEnd())
                .collect(Collectors.joining("\n"));
    }

    private Stream<ServerProcess> all() {
        return Stream.concat(
                Stream.of(mount.process()),
                Stream.concat(system.nodes().stream(), system.supernodes().stream())
                        .map(Server::process));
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
}
