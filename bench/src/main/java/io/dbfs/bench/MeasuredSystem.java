package io.dbfs.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Polling;
import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.Health;
import io.dbfs.rpc.HostPort;
import io.dbfs.support.host.FreePorts;
import io.dbfs.test.harness.DbfsLauncher;
import io.dbfs.test.harness.LoopbackSystem;
import io.dbfs.test.harness.LoopbackSystem.GatewayProcess;
import io.dbfs.test.harness.LoopbackSystem.Server;
import io.dbfs.test.harness.MetricsClient;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.TestSecurity;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The servers of a DBFS system and a mount with a keeper, started on loopback by the launcher that users run. */
final class MeasuredSystem implements Side, Closeable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String MOUNT_WITHOUT_KEEPER = "without-keeper";
    private static final FreePorts PORTS = new FreePorts(new SecureRandom());

    final Path home;
    final LoopbackSystem system;
    final AdminClient admin;
    private final String name;
    private final Path script;
    private final int nodeCount;
    private final List<String> mountOptions;
    private final Optional<Path> certificates;
    private final List<MountProcess> mounts = new CopyOnWriteArrayList<>();
    private final List<ServerProcess> servers = new CopyOnWriteArrayList<>();

    /** The number of further disks of each storage process, and the lines of configuration for each process name. */
    record Disks(int further, UnaryOperator<String> settings) {}

    /** The processes and settings of a system. Each cluster has {@code nodes} nodes. */
    record Layout(int supernodes, int clusters, int nodes, int replicas, boolean tls, boolean metrics, Disks disks) {
        static Layout of(BenchOptions options) {
            return new Layout(
                    options.supernodes(), 1, 3, 2, options.tls, /* metrics= */ false, new Disks(0, node -> ""));
        }

        Layout withOneReplica() {
            return new Layout(supernodes, clusters, nodes, 1, tls, metrics, disks);
        }

        Layout withSingleNodeClusters(int count) {
            return new Layout(supernodes, count, 1, 1, tls, metrics, disks);
        }

        Layout withTls(boolean enabled) {
            return new Layout(supernodes, clusters, nodes, replicas, enabled, metrics, disks);
        }

        Layout withDisks(Disks further) {
            return new Layout(supernodes, clusters, nodes, replicas, tls, metrics, further);
        }

        Layout withMetrics() {
            return new Layout(supernodes, clusters, nodes, replicas, tls, /* metrics= */ true, disks);
        }
    }

    MeasuredSystem(String name, Path script, Path home, Layout layout, List<String> mountOptions) throws IOException {
        this.name = name;
        this.script = script;
        this.home = home;
        this.mountOptions = List.copyOf(mountOptions);
        certificates = layout.tls() ? Optional.of(home.resolve("security")) : Optional.empty();
        if (certificates.isPresent()) {
            TestSecurity.create(certificates.get(), Instant.now());
        }
        system = new LoopbackSystem(home, this::command, PORTS::nextLoopback, certificates, layout.metrics());
        system.addSupernodes(layout.supernodes(), "");
        for (int cluster = 1; cluster <= layout.clusters(); cluster++) {
            system.addCluster(
                    layout.clusters() == 1 ? "node" : "node" + cluster + "-",
                    layout.nodes(),
                    node -> "replicas: %1$d\nmin_replicas: %1$d\n%2$s"
                            .formatted(
                                    layout.replicas(), layout.disks().settings().apply(node)));
        }
        nodeCount = system.nodes().size() * (1 + layout.disks().further());
        if (layout.disks().further() > 0) {
            for (Server node : system.nodes()) {
                markDisk(home.resolve(node.process().name()));
            }
        }
        servers.addAll(system.servers());
        mounts.add(system.mainMount("mount", mountOptions));
        admin = new AdminClient(system.supernodeAddresses(), Duration.ofMinutes(2), security(Role.ADMIN));
    }

    /** Creates a directory that counts as a mounted disk. */
    static void markDisk(Path directory) throws IOException {
        Files.createFile(Files.createDirectories(directory).resolve(DataDirectory.LOCK_FILE));
    }

    private ProcessBuilder command(List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        if (arguments.get(0).equals("mount")) {
            all.add(arguments.contains(home.resolve(MOUNT_WITHOUT_KEEPER).toString()) ? "--no-keeper" : "--keeper");
        }
        return DbfsLauncher.of(script).command(all);
    }

    void start() throws IOException {
        // The launcher builds its checkout if necessary, which can take longer than a server may take to start.
        BenchHost.run(BenchHost.onHostNetwork(script.toString(), "--version"));
        servers.forEach(ServerProcess::start);
        // A mount gives up if the supernode does not listen soon enough.
        awaitHealthy();
        mounts.get(0).start(servers);
    }

    void awaitHealthy() throws IOException {
        for (Server server : groupMembers()) {
            server.process().awaitReady(() -> listens(server.api()), servers);
        }
        await(
                "all nodes are healthy",
                () -> admin.statusFromLeader().getClustersList().stream()
                                .filter(cluster -> !cluster.getLeader().isEmpty())
                                .flatMap(cluster -> cluster.getNodesList().stream())
                                .filter(node -> node.getHealth() == Health.HEALTHY)
                                .count()
                        == nodeCount);
    }

    static void await(String description, BooleanSupplier condition) throws IOException {
        if (!Polling.await(condition, TIMEOUT)) {
            throw new IOException("timed out after " + TIMEOUT.toSeconds() + " s waiting until " + description);
        }
    }

    /** Returns the supernode processes and the nodes. */
    List<Server> groupMembers() {
        return Stream.concat(system.supernodes().stream(), system.nodes().stream())
                .toList();
    }

    TransportSecurity security(Role role) throws IOException {
        return SecurityDirectory.open(certificates, role);
    }

    /** Opens a client in this process. It has its own session and buffers, as a mount has. */
    DbfsFileSystem connect(String host) throws IOException {
        return Fill.connect(system.supernodeAddresses(), security(Role.MOUNT), host);
    }

    /** Runs a command as an administrator of this system, and returns its output. */
    @CanIgnoreReturnValue
    String dbfs(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "DBFS_SECURITY=" + home.resolve("security"),
                "RESTIC_CACHE_DIR=" + home.resolve("cache"),
                script.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--supernodes", String.join(",", system.supernodeAddresses())));
        return BenchHost.run(command.toArray(String[]::new));
    }

    /** Creates files until the system has this many inodes. */
    void fill(int inodes) throws IOException {
        try (DbfsFileSystem files = connect("fill")) {
            long existing = admin.statusFromLeader().getInodes();
            new Fill(files).fill("fill" + existing, (int) Math.max(1, inodes - existing));
        }
    }

    /** Starts another mount, and returns its directory. */
    Path mountAgain(String mountName, String... options) throws IOException {
        List<String> all = new ArrayList<>(mountOptions);
        all.addAll(List.of(options));
        MountProcess mount = system.mount(mountName, all);
        mounts.add(mount);
        mount.start(servers);
        return mount.path();
    }

    /** Starts another mount that has no keeper, and returns its directory. */
    Path mountWithoutKeeper() throws IOException {
        return mountAgain(MOUNT_WITHOUT_KEEPER);
    }

    /** Starts a gateway with these lines of configuration, and returns its address. */
    String startGateway(String gatewayName, String settings, String... javaFlags) throws IOException {
        DbfsLauncher launcher = DbfsLauncher.of(script);
        GatewayProcess gateway = system.gateway(
                gatewayName,
                javaFlags.length == 0 ? launcher : launcher.with("DBFS_JAVA_OPTS", String.join(" ", javaFlags)),
                "services: " + home.resolve("services.d") + "\n" + settings);
        servers.add(gateway.process());
        gateway.process().start();
        gateway.process().awaitReady(() -> listens(gateway.address()), servers);
        return gateway.address();
    }

    private static boolean listens(String address) {
        try (Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), HostPort.parse(address).port())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the metrics of all processes. */
    String scrape() throws IOException {
        StringBuilder pages = new StringBuilder();
        for (String address : system.metrics()) {
            pages.append(fetchMetrics(address));
        }
        return pages.toString();
    }

    private String fetchMetrics(String address) throws IOException {
        if (certificates.isEmpty()) {
            try (InputStream page =
                    URI.create("http://" + address + "/metrics").toURL().openStream()) {
                return new String(page.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
        try {
            return new MetricsClient(Credentials.load(new SecurityDirectory(certificates.get()).of(Role.ADMIN)))
                    .fetch(address);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Path directory() {
        return mounts.get(0).path();
    }

    @Override
    public void evict() throws IOException {
        BenchHost.run(script.toString(), "warmup", "--evict", directory().toString());
    }

    @Override
    public Map<String, Long> processes() {
        Map<String, Long> processes = new LinkedHashMap<>();
        processes.put("mount", mounts.get(0).process().pid());
        servers.forEach(server -> processes.put(server.name(), server.pid()));
        return processes;
    }

    @Override
    public void close() {
        try (admin) {
            mounts.forEach(MountProcess::close);
        } finally {
            servers.forEach(ServerProcess::close);
        }
    }
}
