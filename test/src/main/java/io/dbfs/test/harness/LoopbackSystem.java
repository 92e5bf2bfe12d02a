package io.dbfs.test.harness;

import io.dbfs.common.config.YamlAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Configures the servers and mounts of a system on loopback, for tests and benchmarks. Each is a process, which the
 * caller starts and closes. Configuration files and data are in one directory, and logs in its subdirectory {@code log}.
 */
public final class LoopbackSystem {
    private final Path directory;
    private final DbfsLauncher launcher;
    private final Addresses addresses;
    private final Optional<Path> security;
    private final List<Server> supernodes = new ArrayList<>();
    private final List<Server> nodes = new ArrayList<>();
    private final List<String> metrics = new ArrayList<>();
    private final boolean hasMetrics;

    /** The source of unused addresses, as host:port. */
    public interface Addresses {
        String next() throws IOException;
    }

    /** A supernode process or a node, with the addresses of its API and of its framed protocol. */
    public record Server(String api, String wire, ServerProcess process) {
        /** Returns the address as configuration files write it. */
        private String member() {
            return YamlAddresses.value(api + "/" + wire.substring(wire.lastIndexOf(':') + 1));
        }
    }

    /** A gateway at host:port. */
    public record GatewayProcess(String address, ServerProcess process) {}

    /**
     * @param security the directory of the certificates; empty for a system without TLS
     * @param hasMetrics whether the initial supernode processes, the nodes and the main mount serve metrics
     */
    public LoopbackSystem(
            Path directory, DbfsLauncher launcher, Addresses addresses, Optional<Path> security, boolean hasMetrics)
            throws IOException {
        this.directory = directory;
        this.launcher = launcher;
        this.addresses = addresses;
        this.security = security;
        this.hasMetrics = hasMetrics;
        Files.createDirectories(directory.resolve("log"));
    }

    /** Adds the initial supernode processes. Only the first one gets the settings, which are lines of its configuration. */
    public List<Server> addSupernodes(int count, String firstSettings) throws IOException {
        List<Server> group = group("supernode", "supernode", count);
        for (Server server : group) {
            configure(
                    server,
                    "supernode",
                    members(group),
                    metricsLine(),
                    server.equals(group.get(0)) ? firstSettings : "");
        }
        supernodes.addAll(group);
        return group;
    }

    /** Adds a supernode process that waits to be added to the group. */
    Server addJoiningSupernode(String name) throws IOException {
        Server server = server("supernode", name);
        configure(server, "supernode", "join: true");
        supernodes.add(server);
        return server;
    }

    /** Adds a cluster whose nodes are named after it and numbered from 1. All get these lines of configuration. */
    public List<Server> addCluster(String name, int count, String settings) throws IOException {
        return addCluster(name, count, node -> settings);
    }

    /** Configures a cluster in which each node has the additional lines that {@code settings} returns for its name. */
    public List<Server> addCluster(String name, int count, UnaryOperator<String> settings) throws IOException {
        List<Server> group = group("node", name, count);
        for (Server node : group) {
            configure(
                    node,
                    "node",
                    "cluster: " + name,
                    "name: " + node.process().name(),
                    supernodesLine(),
                    members(group),
                    metricsLine(),
                    settings.apply(node.process().name()));
        }
        nodes.addAll(group);
        return group;
    }

    /** Configures a gateway with these additional lines. */
    public GatewayProcess gateway(String name, DbfsLauncher own, String settings) throws IOException {
        String address = addresses.next();
        write(name, "gateway", "address: " + YamlAddresses.value(address), supernodesLine(), settings);
        return new GatewayProcess(address, process(own, "gateway", name));
    }

    /** Prepares the main mount, on the subdirectory of this name; {@code options} as after -o. */
    public MountProcess mainMount(String name, List<String> options) throws IOException {
        List<String> all = new ArrayList<>(options);
        if (hasMetrics) {
            all.add("metrics=" + nextMetrics());
        }
        return mount(name, "mount", all);
    }

    /** Prepares another mount, on the subdirectory of this name. */
    public MountProcess mount(String name, List<String> options) throws IOException {
        return mount(name, name, options);
    }

    private MountProcess mount(String name, String logName, List<String> options) throws IOException {
        List<String> all = new ArrayList<>();
        security.ifPresent(path -> all.add("security=" + path));
        all.addAll(options);
        return new MountProcess(
                launcher, supernodeAddresses(), Files.createDirectories(directory.resolve(name)), all, log(logName));
    }

    public List<Server> supernodes() {
        return List.copyOf(supernodes);
    }

    public List<Server> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns the supernode processes, followed by the nodes. */
    public List<ServerProcess> servers() {
        return Stream.concat(supernodes.stream(), nodes.stream())
                .map(Server::process)
                .toList();
    }

    /** Returns host:port of each supernode process. */
    public List<String> supernodeAddresses() {
        return supernodes.stream().map(Server::api).toList();
    }

    /** Returns host:port of each metrics endpoint. */
    public List<String> metrics() {
        return List.copyOf(metrics);
    }

    Path log(String name) {
        return directory.resolve("log").resolve(name + ".log");
    }

    String supernodesLine() {
        return "supernodes: " + YamlAddresses.list(supernodeAddresses());
    }

    String securityLine() {
        return security.map(path -> "security: " + path).orElse("");
    }

    private String metricsLine() throws IOException {
        return hasMetrics ? "metrics: " + YamlAddresses.value(nextMetrics()) : "";
    }

    private String nextMetrics() throws IOException {
        String address = addresses.next();
        metrics.add(address);
        return address;
    }

    private static String members(List<Server> group) {
        return group.stream().map(server -> "\n  - " + server.member()).collect(Collectors.joining("", "members:", ""));
    }

    private List<Server> group(String role, String prefix, int count) throws IOException {
        List<Server> group = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            group.add(server(role, prefix + number));
        }
        return group;
    }

    private Server server(String role, String name) throws IOException {
        return new Server(addresses.next(), addresses.next(), process(launcher, role, name));
    }

    private ServerProcess process(DbfsLauncher own, String role, String name) {
        List<String> arguments = List.of(role, "-c", configuration(name).toString());
        return new ServerProcess(name, log(name), () -> own.command(arguments));
    }

    private void configure(Server server, String role, String... lines) throws IOException {
        String name = server.process().name();
        write(name, role, "address: " + server.member(), "data: " + directory.resolve(name), String.join("\n", lines));
    }

    private void write(String name, String role, String... lines) throws IOException {
        Files.write(configuration(name), List.of("role: " + role, securityLine(), String.join("\n", lines)));
    }

    private Path configuration(String name) {
        return directory.resolve(name + ".yaml");
    }
}
