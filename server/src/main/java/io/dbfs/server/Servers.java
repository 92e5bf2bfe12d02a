package io.dbfs.server;

import io.dbfs.cluster.node.HostedServices;
import io.dbfs.cluster.node.NodeConfig;
import io.dbfs.cluster.node.NodeDescription;
import io.dbfs.cluster.node.NodeServer;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.config.Schema;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.log.LogFormat;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Role;
import io.dbfs.daemon.process.ProcessMetrics;
import io.dbfs.host.CommandError;
import io.dbfs.rpc.HostPort;
import io.dbfs.server.encryption.ProtectedServer;
import io.dbfs.server.encryption.ProtectedServer.Running;
import io.dbfs.server.encryption.SupernodeLink;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.GatewayServices;
import io.dbfs.supernode.SupernodeConfig;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.supernode.backup.BackupPolicy;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.audit.AuditedCalls;
import io.dbfs.support.http.MetricsEndpoint;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Starts one server from its configuration file. */
public final class Servers {
    private Servers() {}

    /** The schemas of all server roles. */
    public static List<Schema> schemas() {
        return List.of(SupernodeSettings.SCHEMA, NodeSettings.SCHEMA, GatewaySettings.SCHEMA);
    }

    /**
     * Checks a server's file without starting anything.
     *
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    public static void check(String role, Path file) {
        if (role.equals(SupernodeSettings.SCHEMA.role())) {
            SupernodeSettings.read(file);
        } else if (role.equals(GatewaySettings.SCHEMA.role())) {
            GatewaySettings.read(file);
        } else {
            NodeSettings.read(file);
        }
    }

    /**
     * The data directory in a server's file.
     *
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    public static Path data(String role, Path file) {
        return role.equals(SupernodeSettings.SCHEMA.role())
                ? SupernodeSettings.read(file).dataDir()
                : NodeSettings.read(file).dataDirectory();
    }

    /** Returns the directory of a server's scheduled backups, if it is outside the data directory. */
    public static Optional<Path> separateBackups(String role, Path file) {
        if (!role.equals(SupernodeSettings.SCHEMA.role())) {
            return Optional.empty();
        }
        SupernodeConfig config = SupernodeSettings.read(file);
        return config.backups().map(BackupPolicy::directory).filter(path -> !path.startsWith(config.dataDir()));
    }

    /**
     * Returns the listening address in a server's file.
     *
     * @throws io.dbfs.common.config.ConfigException naming the problem
     */
    public static ServerAddress listening(String role, Path file) {
        if (role.equals(SupernodeSettings.SCHEMA.role())) {
            SupernodeConfig config = SupernodeSettings.read(file);
            return new ServerAddress(config.apiBind(), config.self().raftAddress());
        }
        NodeDescription self = NodeSettings.read(file).self();
        return new ServerAddress(self.bindAddress(), self.address().raft());
    }

    /**
     * Creates the data directory for a supernode process that has lost its data: the other processes restore it before it votes.
     *
     * @throws io.dbfs.common.DataDirectoryException if it is not empty, or if the other processes are not a majority
     */
    public static void replaceLostSupernode(Path file) throws IOException {
        Path _ = new ServerFile(Role.SUPERNODE, file).unlocked(directory -> {
            SupernodeServer.replaceLost(SupernodeSettings.read(file).withDataDir(directory));
            return directory;
        });
    }

    /** The format of the logs that a server's file asks for. */
    public static LogFormat logs(Path file) {
        String role = Schema.roleOf(file).orElse("");
        return schemas().stream()
                .filter(schema -> schema.role().equals(role))
                .findFirst()
                .map(schema -> LogFormat.of(schema.read(file).get(LogFormat.SETTING)))
                .orElse(LogFormat.TEXT);
    }

    /** Starts a supernode process, which is serving when this returns. */
    public static Server supernode(Path file) throws IOException {
        return supernode(file, server -> () -> {});
    }

    /** Starts something that needs a running supernode process, and is stopped before it. */
    interface Companion {
        AutoCloseable start(SupernodeServer server) throws IOException;
    }

    static Server supernode(Path file, Companion companion) throws IOException {
        SupernodeConfig config = SupernodeSettings.read(file);
        return start(
                "supernode " + config.self().apiAddress(),
                new ServerFile(Role.SUPERNODE, file),
                directory -> runSupernode(file, config.withDataDir(directory), companion));
    }

    private static Server start(String name, ServerFile file, ProtectedServer.Starter starter) throws IOException {
        if (!file.hasKeys()) {
            Running running = starter.start(file.data());
            return new Server(name, running.status(), running.rejoined(), running.failed(), running.handle());
        }
        SupernodeLink link = file.link();
        ProtectedServer server = new ProtectedServer(file.member(), file.storage(link), link, starter);
        server.start();
        return new Server(name, server::listen, server::hasRejoined, server.failed(), server);
    }

    private static Running runSupernode(Path file, SupernodeConfig config, Companion companion) throws IOException {
        ServerSecurity security = new ServerSecurity(SupernodeSettings.SCHEMA, file);
        ServerMetrics metrics = new ServerMetrics(SupernodeSettings.SCHEMA, file, security, Role.SUPERNODE);
        SupernodeServer server = StartFailures.naming(
                config.dataDir(),
                () -> SupernodeServer.start(config, security.open(Role.SUPERNODE), security.of(Role.SUPERNODE)));
        server.describe(metrics.of(Role.SUPERNODE));
        security.startRenewal(server::addresses, Role.SUPERNODE);
        AutoCloseable started;
        try {
            started = companion.start(server);
        } catch (IOException | RuntimeException e) {
            security.close();
            server.close();
            metrics.close();
            throw e;
        }
        return new Running(
                listener -> listener.accept("serving"), server::hasRejoined, server.failed(), server::addresses, () -> {
                    started.close();
                    security.close();
                    server.close();
                    metrics.close();
                });
    }

    /** Starts a storage node, which joins its cluster after this returns. */
    public static Server node(Path file) throws IOException {
        NodeConfig config = NodeSettings.read(file);
        String name = "node " + config.self().name() + " at "
                + config.self().address().api();
        Path data = config.dataDirectory();
        boolean hasDisks = !NodeSettings.disks(file).isEmpty();
        LateDataDirectory late = new LateDataDirectory(data);
        Server server = orWithoutData(
                file,
                () -> {
                    if (hasDisks) {
                        DataDirectory.requireMounted(data);
                    }
                    return start(
                            name,
                            new ServerFile(Role.NODE, file),
                            directory -> runNode(file, config.withDataDirectory(directory), Optional.empty(), late));
                },
                cause -> {
                    Running running = runNode(file, config, Optional.of(cause), late);
                    return new Server(name, running.status(), running.rejoined(), running.failed(), running.handle());
                });
        return late.supervise(server, () -> node(file));
    }

    /** Starts a storage process without its data directory. */
    private interface Fallback<T> {
        T start(String cause) throws IOException;
    }

    /** If the data directory is not the cause of a failure, the fallback fails as well, and the first failure is thrown. */
    private static <T> T orWithoutData(Path file, StartFailures.Start<T> complete, Fallback<T> fallback)
            throws IOException {
        try {
            return complete.run();
        } catch (IOException failure) {
            try {
                if (!(failure instanceof BindException) && hasUsedDisks(file)) {
                    return fallback.start(CommandError.about(failure).line());
                }
            } catch (IOException again) {
                failure.addSuppressed(again);
            }
            throw failure;
        }
    }

    /** A new process has nothing to serve without its data directory. */
    private static boolean hasUsedDisks(Path file) {
        return NodeSettings.disks(file).stream()
                .anyMatch(disk -> Files.exists(disk.path().resolve(DataDirectory.IDENTITY_FILE)));
    }

    private static Running runNode(Path file, NodeConfig config, Optional<String> dataFault, LateDataDirectory late)
            throws IOException {
        ServerSecurity security = new ServerSecurity(NodeSettings.SCHEMA, file);

        // It serves files as a gateway, since a node itself may not change names.
        GatewayServices files = new GatewayServices(
                GatewayConfig.of(config.self().address().api(), config.self().supernodes(), hostOf(config))
                        .withSecurity(security.openEmbeddedGateway()));
        AuditLog audit = RunningS3.auditLog(security.of(Role.GATEWAY));
        Optional<RunningS3> s3 = security.bindS3(NodeSettings.s3(file), files, audit);
        ServerMetrics metrics = new ServerMetrics(NodeSettings.SCHEMA, file, security, Role.NODE);
        HostedServices hosted = new HostedServices(
                files.definitions(), files::running, files::useSupernodes, NeighborNodes.of(file, config.self()));
        ConfiguredDisks disks = new ConfiguredDisks(file);
        disks.follow(files::supernodes);
        Fallback<NodeServer> partial = cause -> {
            late.unavailable(cause);
            return NodeServer.startWithoutData(config, hosted, disks, security.open(Role.NODE), cause);
        };
        NodeServer server = dataFault.isPresent()
                ? partial.start(dataFault.get())
                : orWithoutData(
                        file,
                        () -> StartFailures.naming(
                                config.dataDirectory(),
                                () -> NodeServer.start(config, hosted, disks, security.open(Role.NODE))),
                        partial);
        server.describe(metrics.of(Role.NODE));
        files.describe(metrics.of(Role.GATEWAY));
        security.startRenewal(files::supernodes, Role.NODE, Role.GATEWAY);
        if (s3.isPresent()) {
            s3.get().start(metrics.of(Role.GATEWAY));
        }
        return new Running(server::listen, server::hasRejoined, server.failed(), files::supernodes, () -> {
            s3.ifPresent(RunningS3::close);
            audit.close();
            security.close();
            files.endStreams();
            server.stop();
            disks.close();
            files.close();
            metrics.close();
        });
    }

    private static String hostOf(NodeConfig config) {
        String host = config.self().domain().host();
        return host.isEmpty() ? HostPort.parse(config.self().address().api()).host() : host;
    }

    /** Starts a gateway, which is serving when this returns. */
    public static Server gateway(Path file) throws IOException {
        ServerSecurity security = new ServerSecurity(GatewaySettings.SCHEMA, file);
        GatewayConfig config = GatewaySettings.read(file).withSecurity(security.open(Role.GATEWAY));
        AuditLog audit = RunningS3.auditLog(security.of(Role.GATEWAY));
        GatewayServices files = new GatewayServices(config);
        Optional<RunningS3> s3 = security.bindS3(GatewaySettings.s3(file), files, audit);
        ServerMetrics metrics = new ServerMetrics(GatewaySettings.SCHEMA, file, security, Role.GATEWAY);
        Gateway gateway = Gateway.start(config, files, new AuditedCalls(audit));
        gateway.describe(metrics.of(Role.GATEWAY));
        security.startRenewal(config::supernodes, Role.GATEWAY);
        if (s3.isPresent()) {
            s3.get().start(metrics.of(Role.GATEWAY));
        }
        return new Server(
                "gateway " + config.bindAddress(),
                listener -> listener.accept("serving"),
                () -> true,
                new CompletableFuture<>(),
                () -> {
                    s3.ifPresent(RunningS3::close);
                    security.close();
                    gateway.close();
                    audit.close();
                    metrics.close();
                });
    }

    /**
     * A running server.
     *
     * @param name kind and address, for messages
     * @param status accepts a listener, which receives one line when the server is ready, and after each change
     * @param rejoined whether the server has caught up with its group, so that another member may be stopped; may block briefly
     * @param failed completes with one line when the server has failed permanently
     * @param handle stops the server
     */
    public record Server(
            String name,
            Consumer<Consumer<String>> status,
            BooleanSupplier rejoined,
            CompletableFuture<String> failed,
            AutoCloseable handle) {}

    /** The metrics of a server, and the endpoint that its configuration may name. */
    private static final class ServerMetrics implements Closeable {
        private static final String ROLE = "role";

        private final Metrics metrics = new Metrics();
        private final Closeable endpoint;

        /**
         * Starts the metrics endpoint.
         *
         * @param schema of the server's role
         */
        ServerMetrics(Schema schema, Path file, ServerSecurity security, Role role) throws IOException {
            ProcessMetrics.describe(metrics);
            endpoint =
                    MetricsEndpoint.start(schema.read(file).get(MetricsEndpoint.SETTING), security.open(role), metrics);
        }

        /** Returns the metrics registry for the part of the process that has this role. */
        Metrics of(Role role) {
            return metrics.with(ROLE, role.text());
        }

        @Override
        public void close() throws IOException {
            endpoint.close();
        }
    }
}
