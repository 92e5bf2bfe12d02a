package io.dbfs.test.bench.side;

import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.host.FreePorts;
import io.dbfs.test.bench.report.MemoryRow;
import io.dbfs.test.bench.report.Report;
import io.dbfs.test.harness.DbfsLauncher;
import io.dbfs.test.harness.LoopbackSystem;
import io.dbfs.test.harness.LoopbackSystem.GatewayProcess;
import io.dbfs.test.harness.LoopbackSystem.Server;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A supernode, three nodes and a mount on loopback, started by the launcher that users run, and their resource usage. */
public final class Deployment implements Side, AutoCloseable {
    private static final int NODES = 3;
    private static final String HOST = "127.0.0.1";

    private final DbfsLauncher launcher;
    private final Path home;
    private final PageCache pageCache;
    private final Optional<Path> security;
    private final LoopbackSystem system;
    private final MountProcess mount;
    private final List<MountProcess> mounts = new ArrayList<>();
    /** The servers by their names in reports, in the order in which they are stopped. */
    private final List<Map.Entry<String, ServerProcess>> servers = new ArrayList<>();
    /** The most resident memory of the main mount's earlier processes. */
    private double earlierPeakMebibytes;

    private Deployment(
            Path launcher,
            Path home,
            int copies,
            PageCache pageCache,
            FreePorts ports,
            Optional<Path> security,
            boolean hasMetrics)
            throws IOException {
        this.launcher = DbfsLauncher.of(launcher);
        this.home = home;
        this.pageCache = pageCache;
        this.security = security;
        system = new LoopbackSystem(home, this.launcher, ports::nextLoopback, security, hasMetrics);
        servers.add(Map.entry("supernode", system.addSupernodes(1, "").get(0).process()));
        for (Server node : system.addCluster("bench", NODES, "replicas: " + copies + "\nmin_replicas: " + copies)) {
            servers.add(Map.entry("node" + servers.size(), node.process()));
        }
        mount = system.mainMount("mount", List.of());
        mounts.add(mount);
        try {
            system.servers().forEach(ServerProcess::start);
            mount.start(system.servers());
        } catch (AssertionError | RuntimeException e) {
            close();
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
        return system.metrics();
    }

    /** Directory of the certificates; empty if it has none. */
    public Optional<Path> security() {
        return security;
    }

    /** "host:port" where a node takes connections of mounts. */
    public String firstNodeWire() {
        return system.nodes().get(0).wire();
    }

    /** Resident memory of that node. */
    public double firstNodeMebibytes() throws IOException {
        return ProcessFigures.memory(system.nodes().get(0).process().pid()).residentMebibytes();
    }

    /** Mounts the same system on another directory as well, which is returned. */
    public Path mountAgain(String name, String... options) throws IOException {
        MountProcess another = system.mount(name, List.of(options));
        mounts.add(0, another);
        another.start(system.servers());
        return another.path();
    }

    /**
     * Starts a gateway of its own, and returns its address when it serves.
     *
     * @param settings lines of its configuration file
     * @param javaFlags further flags for its JVM
     */
    public String startGateway(String name, String settings, String javaFlags) throws IOException {
        GatewayProcess gateway = system.gateway(
                name,
                javaFlags.isEmpty() ? launcher : launcher.with("DBFS_JAVA_OPTS", javaFlags),
                "services: " + home.resolve("services.d") + "\n" + settings);
        ServerProcess process = gateway.process();
        servers.add(0, Map.entry(name, process));
        process.start();
        process.awaitReady(() -> listens(gateway.address()), List.of());
        return gateway.address();
    }

    private static boolean listens(String address) {
        try (Socket connected = new Socket(
                InetAddress.getLoopbackAddress(), HostPort.parse(address).port())) {
            return connected.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public Path directory() {
        return mount.path();
    }

    /** Starts another daemon on the mount point: the one before took its caches with it. */
    @Override
    public void goCold() throws IOException {
        earlierPeakMebibytes = Math.max(
                earlierPeakMebibytes,
                ProcessFigures.memory(mount.process().pid()).peakMebibytes());
        mount.process().stop();
        mount.start(system.servers());
        WarmUp.mount(mount.path());
        pageCache.drop();
    }

    @Override
    public List<Watched> processes() {
        List<Watched> processes =
                new ArrayList<>(List.of(new Watched("mount", mount.process().pid())));
        servers.forEach(server ->
                processes.add(new Watched(server.getKey(), server.getValue().pid())));
        return processes;
    }

    /** Adds what each process has in memory. */
    public void reportMemory(String suite, Report report) throws IOException {
        for (Watched process : processes()) {
            ProcessFigures.Memory memory = ProcessFigures.memory(process.pid());
            double peak = Math.max(memory.peakMebibytes(), process.name().equals("mount") ? earlierPeakMebibytes : 0);
            report.add(new MemoryRow(suite, process.name(), process.role(), memory.residentMebibytes(), peak));
        }
    }

    /** Stops everything, mounts first; kills what does not stop. */
    @Override
    public void close() {
        try {
            mounts.forEach(MountProcess::close);
            servers.stream()
                    .map(Map.Entry::getValue)
                    .filter(ServerProcess::isAlive)
                    .forEach(ServerProcess::stop);
        } finally {
            servers.forEach(server -> server.getValue().close());
        }
    }
}
