package io.dbfs.server;

import io.dbfs.cluster.node.HostedServices;
import io.dbfs.cluster.node.NodeConfig;
import io.dbfs.cluster.node.NodeServer;
import io.dbfs.common.Caller;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.config.Ports;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.common.security.LocalPeers;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.natives.ProcessUser;
import io.dbfs.rpc.HostPort;
import io.dbfs.s3.S3Config;
import io.dbfs.server.encryption.LocalStorage;
import io.dbfs.server.encryption.Vault;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.GatewayServices;
import io.dbfs.supernode.SupernodeConfig;
import io.dbfs.supernode.SupernodeMember;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.host.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** A complete system in this process: a supernode and the nodes of one cluster, each started as in its own process. */
public final class LocalSystem implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSystem.class);

    private final DataDirectory hold;
    private final LocalLayout layout;
    private final LocalCertificates certificates;
    private final GatewayServices files;
    /** In shutdown order. */
    private final List<AutoCloseable> servers = new CopyOnWriteArrayList<>();

    private LocalSystem(DataDirectory hold, LocalLayout layout) {
        this.hold = hold;
        this.layout = layout;
        this.certificates = new LocalCertificates(
                layout.security(), layout.supernode().api(), new LocalPeers(ProcessUser.id()), InstantSource.system());
        this.files = new GatewayServices(GatewayConfig.of(
                        layout.supernode().api(), List.of(layout.supernode().api()), "localhost")
                .withSecurity(certificates.security(Role.NODE)));
    }

    /**
     * Starts the system of a data directory, which is created if it does not exist. The servers start concurrently; all are
     * serving when this returns, though leaders may still be elected.
     *
     * @throws io.dbfs.common.DataDirectoryException if the directory or a port is in use, or the directory belongs to another
     *     role or group
     * @throws IOException if a server cannot start
     */
    public static LocalSystem start(Path data) throws IOException {
        return StartFailures.naming(data, () -> startIn(data));
    }

    private static LocalSystem startIn(Path data) throws IOException {
        DataDirectory hold = DataDirectory.open(data, "up", LocalLayout.CLUSTER);
        try {
            LocalSystem system = new LocalSystem(hold, LocalLayout.open(data, freePorts()));
            try {
                system.startServers();
                return system;
            } catch (IOException | RuntimeException failure) {
                system.certificates.close();
                system.closeServers();
                throw failure;
            }
        } catch (IOException | RuntimeException failure) {
            hold.close();
            throw failure;
        }
    }

    /** The system that builds the class archives sets the property, because it runs while a user's system starts. */
    private static FreePorts freePorts() {
        SecureRandom random = new SecureRandom();
        return Boolean.getBoolean("dbfs.temporary") ? FreePorts.temporary(random) : new FreePorts(random);
    }

    /** Whether a data directory belongs to an all-in-one system, and not to separate servers. */
    static boolean isAt(Path data) {
        return Vault.isAt(data)
                || LocalLayout.read(data)
                        .filter(layout -> SupernodeServer.isDataOf(
                                layout.supernodeData(), layout.supernode().raft()))
                        .isPresent();
    }

    /** Registers the metrics of all servers, each with a label {@code server}. */
    public void describe(Metrics metrics) {
        for (AutoCloseable server : servers) {
            if (server instanceof NodeServer node) {
                node.describe(metrics.with("role", "node").with("server", node.address()));
            } else if (server instanceof SupernodeServer supernode) {
                supernode.describe(metrics.with("role", "supernode"));
            }
        }
        files.describe(metrics.with("role", "gateway"));
    }

    /** "host:port" of the supernode's API. */
    public String supernode() {
        return layout.supernode().api();
    }

    /** Protects the connections and the metrics endpoint of a mount in this process. */
    public TransportSecurity mountSecurity() {
        return certificates.security(Role.NODE);
    }

    /** Waits until TLS is usable. If that takes too long, the system still serves its local users, and this logs a warning. */
    public void awaitCertificates() throws InterruptedException {
        certificates.await();
    }

    /**
     * Starts the web console, and returns its URL. Call {@link #awaitCertificates} first.
     *
     * @param setting an address, {@code off}, or {@code auto} for the default port on loopback, or any port if that is in use
     * @return nothing if the console is off, or if it is {@code auto} and cannot start
     * @throws IOException if the console cannot start at a given address
     */
    public Optional<String> startConsole(String setting) throws IOException {
        if (RunningConsole.isAddress(setting)) {
            return Optional.of(startConsoleAt(HostPort.parse(setting)));
        }
        if (setting.equals(RunningConsole.AUTO)) {
            for (int port : new int[] {Ports.CONSOLE, 0}) {
                try {
                    return Optional.of(
                            startConsoleAt(HostPort.parse(supernode()).withPort(port)));
                } catch (IOException e) {
                    LOG.atLevel(port == 0 ? Level.WARN : Level.INFO).log("cannot start the {}", e.getMessage());
                }
            }
        }
        return Optional.empty();
    }

    private String startConsoleAt(HostPort bind) throws IOException {
        SupernodeServer supernode = servers.stream()
                .filter(SupernodeServer.class::isInstance)
                .map(SupernodeServer.class::cast)
                .findFirst()
                .orElseThrow();
        servers.add(0, RunningConsole.start(bind, supernode, layout.security(), certificates.security(Role.SUPERNODE)));
        return supernode.consoleLinks().url();
    }

    /**
     * Starts an S3 endpoint, which must be closed before this system. Call {@link #awaitCertificates} first.
     *
     * @throws IOException if the address cannot be bound
     */
    public Endpoint startS3(S3Config config, Metrics metrics) throws IOException {
        AuditLog audit = RunningS3.auditLog(Optional.of(layout.security().of(Role.GATEWAY)));
        RunningS3 s3 = RunningS3.bind(config, files, layout.security(), certificates.security(Role.NODE), audit);
        return new Endpoint(s3.start(metrics.with("role", "gateway")), () -> {
            s3.close();
            audit.close();
        });
    }

    /** A running S3 endpoint, which closing {@code handle} stops. */
    public record Endpoint(String url, AutoCloseable handle) {}

    /** Reports the data directory to the supernode for all servers, until the result is closed. */
    public AutoCloseable report(LocalStorage storage) {
        Stream<String> nodes = IntStream.range(0, nodes())
                .mapToObj(index -> EncryptionMembers.node(cluster(), LocalLayout.nodeName(index)));
        return storage.report(
                Stream.concat(Stream.of(EncryptionMembers.supernode(supernode())), nodes)
                        .toList(),
                layout.security(),
                supernode());
    }

    /** Name of its cluster. */
    public String cluster() {
        return LocalLayout.CLUSTER;
    }

    /** Number of storage nodes. */
    public int nodes() {
        return layout.nodes().size();
    }

    private void startServers() throws IOException {
        certificates.start(!SupernodeServer.hasMetadata(layout.supernodeData()));
        List<Callable<AutoCloseable>> starts = new ArrayList<>();
        for (int index = 0; index < layout.nodes().size(); index++) {
            int node = index;
            starts.add(() -> NodeServer.start(
                    nodeConfig(node),
                    new HostedServices(files.definitions(), files::running, files::useSupernodes, List::of),
                    List::of,
                    certificates.security(Role.NODE)));
        }
        starts.add(() -> SupernodeServer.start(
                supernodeConfig(),
                certificates.security(Role.SUPERNODE),
                Optional.of(layout.security().of(Role.SUPERNODE))));
        ExecutorService starters = Executors.newFixedThreadPool(starts.size());
        try {
            collect(starters.invokeAll(starts));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while servers were starting", e);
        } finally {
            starters.shutdown();
        }
    }

    /** Keeps the started servers even if another one has failed, so that they are closed. */
    private void collect(List<Future<AutoCloseable>> started) throws IOException, InterruptedException {
        ExecutionException failed = null;
        for (Future<AutoCloseable> start : started) {
            try {
                servers.add(start.get());
            } catch (ExecutionException e) {
                LOG.debug("a server could not start", e);
                failed = failed == null ? e : failed;
            }
        }
        if (failed != null) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        }
    }

    private NodeConfig nodeConfig(int index) {
        return NodeConfig.of(
                LocalLayout.CLUSTER,
                LocalLayout.nodeName(index),
                layout.nodes().get(index),
                List.of(layout.supernode().api()),
                layout.nodes(),
                layout.nodeData(index));
    }

    private SupernodeConfig supernodeConfig() {
        SupernodeMember self =
                new SupernodeMember(layout.supernode().api(), layout.supernode().raft());
        // The user who creates the system owns its root directory.
        Caller maker = new Caller(ProcessUser.id(), ProcessUser.groupId(), 0);
        return SupernodeConfig.of(self, List.of(self), layout.supernodeData()).withRootOwner(maker);
    }

    /** Stops the nodes, then the supernode that they report to, and releases the data directory. */
    @Override
    public void close() throws IOException {
        certificates.close();
        files.endStreams();
        files.close();
        closeServers();
        hold.close();
    }

    private void closeServers() {
        for (AutoCloseable server : servers) {
            try {
                server.close();
            } catch (Exception e) {
                LOG.error("a server of the local system failed to stop", e);
            }
        }
        servers.clear();
    }
}
