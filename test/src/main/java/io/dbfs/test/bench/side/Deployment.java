package io.dbfs.test.bench.side;

import io.dbfs.rpc.host.FreePorts;
import io.dbfs.test.bench.report.MemoryRow;
import io.dbfs.test.bench.report.Report;
import io.dbfs.test.bench.workload.Pace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A supernode, three nodes and a mount on loopback, each a process of its own, as on several hosts. */
public final class Deployment implements Side, AutoCloseable {
    private static final int NODES = 3;
    private static final String HOST = "127.0.0.1";
    private static final double START_SECONDS = 90;
    private static final long POLL_NANOS = 50_000_000;

    private final Path launcher;
    private final Path home;
    private final Path mountPoint;

    private final PageCache pageCache;
    private final FreePorts ports;
    private final Optional<Path> security;
    private final boolean hasMetrics;
    /** Where processes show them, by name. */
    private final Map<String, String> metrics = new TreeMap<>();

    private final List<String> nodes = new ArrayList<>();
    private final List<Daemon> servers = new ArrayList<>();
    private final String supernode;
    private Daemon mount;
    private final Map<Path, Daemon> furtherMounts = new LinkedHashMap<>();

    private Deployment(
            Path launcher,
            Path home,
            int copies,
            PageCache pageCache,
            FreePorts ports,
            Optional<Path> security,
            boolean hasMetrics)
            throws IOException {
        this.security = security;
        this.hasMetrics = hasMetrics;
        this.launcher = launcher;
        this.home = Files.createDirectories(home);
        this.pageCache = pageCache;
        this.ports = ports;
        mountPoint = Files.createDirectory(home.resolve("mount"));

        supernode = address(ports);
        try {
            startServers(copies, ports);
            mount = startMount("mount", mountPoint);
        } catch (IOException | RuntimeException e) {
            servers.forEach(Daemon::kill);
            throw e;
        }
    }

    /**
     * Starts all processes and returns when the mount can be used.
     *
     * @param home where everything of it lies; must not exist yet
     * @param copies of each chunk
     */
    public static Deployment start(Path launcher, Path home, int copies, PageCache pageCache, FreePorts ports)
            throws IOException {
        return new Deployment(launcher, home, copies, pageCache, ports, Optional.empty(), false);
    }

    /** The same with two copies, and metrics of each process. */
    public static Deployment startWithMetrics(Path launcher, Path home, PageCache pageCache, FreePorts ports)
            throws IOException {
        return new Deployment(launcher, home, 2, pageCache, ports, Optional.empty(), true);
    }

    /** The same with two copies, certificates and TLS. */
    public static Deployment startSecured(Path launcher, Path home, PageCache pageCache, FreePorts ports)
            throws IOException {
        // For its certificates: the servers of this host are started here.
        Path host = Files.createDirectories(home).resolve("host");
        ShortCommands.run(
                launcher.toString(),
                "init",
                "--no-start",
                "--address",
                HOST,
                "--config",
                host.toString(),
                "--data",
                host.resolve("data").toString());
        Path security = host.resolve("security");
        return new Deployment(launcher, home, 2, pageCache, ports, Optional.of(security), false);
    }

    /** "host:port" where each process shows its metrics; none if it was started without. */
    public List<String> metrics() {
        return List.copyOf(metrics.values());
    }

    /** Stays when the process is restarted. */
    private Optional<String> metricsOf(String name) throws IOException {
        if (hasMetrics && !metrics.containsKey(name)) {
            metrics.put(name, HOST + ":" + ports.next());
        }
        return Optional.ofNullable(metrics.get(name));
    }

    /** Directory of the certificates; empty if it has none. */
    public Optional<Path> security() {
        return security;
    }

    /** "host:port" where a node takes connections of mounts. */
    public String firstNodeWire() {
        String node = nodes.get(0);
        return HOST + ":" + node.substring(node.indexOf('/') + 1);
    }

    /** Resident memory of that node. */
    public double firstNodeMebibytes() throws IOException {
        return servers.get(1).memory().residentMebibytes();
    }

    /** Where a server is asked and where its group talks to it, as configuration files write it. */
    private static String address(FreePorts ports) throws IOException {
        return HOST + ":" + ports.next() + "/" + ports.next();
    }

    private void startServers(int copies, FreePorts ports) throws IOException {
        servers.add(server("supernode", supernodeConfig()));
        for (int i = 0; i < NODES; i++) {
            nodes.add(address(ports));
        }
        for (int i = 0; i < NODES; i++) {
            servers.add(server(nodeName(i), nodeConfig(i, copies)));
        }
    }

    private Daemon server(String name, String config) throws IOException {
        Path file = home.resolve(name + ".yaml");
        Files.writeString(
                file,
                config
                        + security.map(path -> "security: " + path + "\n").orElse("")
                        + metricsOf(name)
                                .map(address -> "metrics: " + address + "\n")
                                .orElse(""));
        String role = name.startsWith("node") ? "node" : name;
        return Daemon.start(launcher, name, home, List.of(role, "-c", file.toString()));
    }

    private String supernodeConfig() {
        return """
                role: supernode
                address: %s
                data: %s
                """.formatted(supernode, home.resolve("supernode"));
    }

    private String nodeConfig(int index, int copies) {
        return """
                role: node
                cluster: bench
                name: %s
                supernodes: [%s]
                address: %s
                members: [%s]
                data: %s
                replicas: %d
                min_replicas: %d
                """.formatted(
                        nodeName(index),
                        supernodeApi(),
                        nodes.get(index),
                        String.join(", ", nodes),
                        home.resolve(nodeName(index)),
                        copies,
                        copies);
    }

    private static String nodeName(int index) {
        return "node" + (index + 1);
    }

    private String supernodeApi() {
        return supernode.substring(0, supernode.indexOf('/'));
    }

    /** Mounts the same system on another directory as well, which is returned. */
    public Path mountAgain(String name, String... options) throws IOException {
        Path directory = Files.createDirectory(home.resolve(name));
        furtherMounts.put(directory, startMount(name, directory, options));
        return directory;
    }

    /**
     * Starts a gateway of its own, and returns its address when it serves.
     *
     * @param settings lines of its configuration file
     * @param javaFlags further flags for its JVM
     */
    public String startGateway(String name, String settings, String javaFlags) throws IOException {
        int port = ports.next();
        String address = HOST + ":" + port;
        Path file = home.resolve(name + ".yaml");
        Files.writeString(file, """
                role: gateway
                address: %s
                supernodes: [%s]
                services: %s
                %s
                """.formatted(address, supernodeApi(), home.resolve("services.d"), settings));
        Daemon gateway = Daemon.start(launcher, name, home, List.of("gateway", "-c", file.toString()), javaFlags);
        servers.add(0, gateway);
        long start = System.nanoTime();
        while (!listens(port)) {
            gateway.requireRunning();
            if (Pace.seconds(start) > START_SECONDS) {
                throw new IOException("not serving within " + START_SECONDS + " s:\n" + gateway.logEnd());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return address;
    }

    private static boolean listens(int port) {
        try (Socket connected = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return connected.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private Daemon startMount(String name, Path directory, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("mount", supernodeApi(), directory.toString()));
        List.of(options).forEach(option -> command.addAll(List.of("-o", option)));
        security.ifPresent(path -> command.addAll(List.of("-o", "security=" + path)));
        metricsOf(name).ifPresent(address -> command.addAll(List.of("-o", "metrics=" + address)));
        Daemon daemon = Daemon.start(launcher, name, home, command);
        try {
            awaitMounted(daemon, directory);
        } catch (IOException e) {
            daemon.kill();
            throw e;
        }
        return daemon;
    }

    private void awaitMounted(Daemon daemon, Path directory) throws IOException {
        long start = System.nanoTime();
        while (!isMounted(directory)) {
            daemon.requireRunning();
            for (Daemon server : servers) {
                server.requireRunning();
            }
            if (Pace.seconds(start) > START_SECONDS) {
                throw new IOException("not mounted within " + START_SECONDS + " s:\n" + daemon.logEnd());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean isMounted(Path directory) throws IOException {
        return Files.readString(Path.of("/proc/self/mounts")).contains(" " + directory + " ");
    }

    @Override
    public Path directory() {
        return mountPoint;
    }

    /** Starts another daemon on the mount point: the one before took its caches with it. */
    @Override
    public void goCold() throws IOException {
        double peak = mount.memory().peakMebibytes();
        mount.stop();
        mount = startMount("mount", mountPoint);
        mount.inheritPeak(peak);
        WarmUp.mount(mountPoint);
        pageCache.drop();
    }

    @Override
    public List<Watched> processes() {
        List<Watched> processes = new ArrayList<>();
        processes.add(mount.identity());
        servers.forEach(server -> processes.add(server.identity()));
        return processes;
    }

    /** Adds what each process has in memory. */
    public void reportMemory(String suite, Report report) throws IOException {
        List<Daemon> all = new ArrayList<>(List.of(mount));
        all.addAll(servers);
        for (Daemon daemon : all) {
            ProcessFigures.Memory memory = daemon.memory();
            report.add(new MemoryRow(
                    suite,
                    daemon.identity().name(),
                    daemon.identity().role(),
                    memory.residentMebibytes(),
                    memory.peakMebibytes()));
        }
    }

    /** Stops everything; kills what does not stop. */
    @Override
    public void close() throws IOException {
        try {
            for (Daemon further : furtherMounts.values()) {
                further.stop();
            }
            mount.stop();
            for (Daemon server : servers) {
                server.stop();
            }
        } finally {
            furtherMounts.values().forEach(Daemon::kill);
            mount.kill();
            servers.forEach(Daemon::kill);
            for (Path directory : Stream.concat(furtherMounts.keySet().stream(), Stream.of(mountPoint))
                    .toList()) {
                if (isMounted(directory)) {
                    ShortCommands.run("umount", "-l", directory.toString());
                }
            }
        }
    }
}
