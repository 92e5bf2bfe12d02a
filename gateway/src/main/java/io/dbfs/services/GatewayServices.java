package io.dbfs.services;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.GatewayName;
import io.dbfs.common.InodeId;
import io.dbfs.common.Version;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.config.BackgroundTimer;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.rpc.Channels;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file services of one process, which expose the client library over gRPC. They connect at the first request, so
 * that the servers of a new system can start in any order. Thread-safe.
 */
public final class GatewayServices implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServices.class);
    /** Requests that read or write files at the same time; the others wait. */
    private static final int THREADS = 64;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final Duration SWEEP_INTERVAL = BackgroundTimer.TRANSFER_SWEEP.duration();
    /** How long a client may stall while other requests wait. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    private final GatewayConfig config;
    private final RequestQueue queue;
    private final ThreadPoolExecutor threads;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("gateway-timer"));
    /** Deleting an abandoned restore can take long, and must not delay the timer. */
    private final ScheduledExecutorService expiry =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("gateway-expiry"));

    private @Nullable Backend backend;
    /** The registry for the metrics of the connected client. */
    private @Nullable Metrics metrics;

    private Consumer<Metrics> client = ignored -> {};
    /** Not guarded by the lock, which is held while the gateway connects: the node that it runs in must not wait for that. */
    private volatile List<String> supernodes;

    private GatewayName sessionName = GatewayName.WITHOUT_S3;
    private boolean isFinalized;
    private boolean closed;

    public GatewayServices(GatewayConfig config) {
        this(config, STALL_TIMEOUT);
    }

    GatewayServices(GatewayConfig config, Duration stallTimeout) {
        // All connections of the gateway share the id that its session receives.
        this.config = config.withSecurity(config.security().identified());
        supernodes = config.supernodes();
        queue = new RequestQueue(new Admission(config.runningMax(), config.waitingMax()), timer, stallTimeout);
        threads = new ThreadPoolExecutor(
                THREADS, THREADS, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), DaemonThreads.factory("gateway"));
        threads.allowCoreThreadTimeOut(true);
        Future<?> _ = expiry.scheduleWithFixedDelay(
                this::deleteExpired, SWEEP_INTERVAL.toSeconds(), SWEEP_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /** Returns the services for the process's gRPC server. Their methods do not block its threads. */
    public List<ServerServiceDefinition> definitions() {
        List<ServerServiceDefinition> services = new ArrayList<>();
        services.add(EarlyHeaders.allow(
                new FilesService(
                        this::backend,
                        config.messageBytes(),
                        threads,
                        queue,
                        HeapBudget.ofProcess(),
                        GatewayServices::wallNanos),
                UploadStream.METHOD));
        ServiceJars.load(config.servicesDirectory())
                .forEach(service ->
                        services.add(service.bind(() -> backend().files()).bindService()));
        CallerIdentity callers = new CallerIdentity(() -> backend().users());
        List<ServerServiceDefinition> definitions = new ArrayList<>();
        services.forEach(
                service -> definitions.add(ServerInterceptors.intercept(service, callers, new BlockingCalls(threads))));
        definitions.add(new HealthStatusManager().getHealthService().bindService());
        definitions.add(ProtoReflectionServiceV1.newInstance().bindService());
        return definitions;
    }

    Admission admission() {
        return queue.admission();
    }

    /** Registers the metrics of the services, and those of their client as soon as it is connected. To be called once. */
    public synchronized void describe(Metrics process) {
        process.gauge("dbfs_transfers_running", "Uploads and downloads in progress.", this::running);
        process.gauge(
                "dbfs_transfers_waiting",
                "Queued uploads and downloads.",
                () -> admission().waiting());
        metrics = process;
        client.accept(process);
    }

    /** Uploads and downloads that are served now. */
    public int running() {
        return queue.admission().running();
    }

    /**
     * Connects if this is the first request.
     *
     * @throws FsException ETIMEDOUT if no supernode answers
     */
    synchronized Backend backend() {
        if (closed) {
            throw new FsException(Errno.ENOTCONN, "the gateway is stopping");
        }
        if (backend == null) {
            MountConfig mount = MountConfig.of(supernodes, sessionName.toMountPoint(), config.host(), Version.current())
                    .withFileReadAhead(config.readAheadBytes());
            Channels channels = new Channels(config.security());
            DbfsFileSystem connected = DbfsFileSystem.connect(mount, channels);
            client = described -> {
                channels.describe(described);
                connected.describe(described);
            };
            if (metrics != null) {
                client.accept(metrics);
            }
            backend = Backend.of(connected.tracked(), connected.supernodes(), config, GatewayServices::wallNanos);
        }
        if (!isFinalized) {
            requireFinalized(backend);
            isFinalized = true;
        }
        return backend;
    }

    /** Returns the parts that another protocol needs. Connects if this is the first request, and fails with ETIMEDOUT if it cannot. */
    public GatewayFiles files() {
        Backend connected = backend();
        return new GatewayFiles(connected.fileSystem(), connected.files(), connected.transfers(), connected.users());
    }

    /** Shows the URL of an S3 endpoint with this gateway's session. Has no effect once the gateway is connected. */
    public synchronized void announceS3(String url) {
        sessionName = GatewayName.withS3(url);
    }

    /** "host:port" of the supernode processes that it would connect to now. */
    public List<String> supernodes() {
        return supernodes;
    }

    /** Replaces the configured supernode addresses before connecting. A connected gateway discovers new ones itself. */
    public void useSupernodes(List<String> addresses) {
        supernodes = List.copyOf(addresses);
    }

    /** Uploads wait in a directory that a namespace of the previous release does not have. */
    private static void requireFinalized(Backend connected) {
        try {
            connected.fileSystem().getAttributes(Caller.ROOT, InodeId.TRANSFERS, Optional.empty());
        } catch (FsException e) {
            throw e.errno() == Errno.ENOENT
                    ? new FsException(
                            Errno.EOPNOTSUPP,
                            "the file API is available only after the upgrade from the previous release is finalized"
                                    + " (dbfs upgrade finalize)")
                    : e;
        }
    }

    /** An unused gateway does not connect just to delete expired transfers. */
    private void deleteExpired() {
        Backend connected;
        synchronized (this) {
            connected = backend;
        }
        if (connected != null) {
            try {
                connected.transfers().deleteExpired(SWEEP_INTERVAL);
            } catch (RuntimeException e) {
                LOG.warn("expired transfers will be deleted later: {}", e.toString());
            }
        }
    }

    private static long wallNanos() {
        Instant now = Instant.now();
        return now.getEpochSecond() * NANOS_PER_SECOND + now.getNano();
    }

    /** Ends calls that last as long as their clients. To be called before the server stops. */
    public void endStreams() {
        Backend connected;
        synchronized (this) {
            connected = backend;
        }
        if (connected != null) {
            connected.changeLogs().endStreams();
        }
    }

    /** Writes back and disconnects; the server must have stopped. */
    @Override
    public void close() {
        Backend connected;
        synchronized (this) {
            closed = true;
            connected = backend;
        }
        timer.shutdownNow();
        expiry.shutdownNow();
        if (!DaemonThreads.finish(threads)) {
            LOG.warn("requests were still running when the gateway stopped");
        }
        if (connected != null) {
            connected.close();
        }
    }

    /** Finds services in the jars of a directory. */
    private static final class ServiceJars {
        private ServiceJars() {}

        /** The services of all jars; none if the directory does not exist. */
        static List<FileService> load(Path directory) {
            if (!Files.isDirectory(directory)) {
                return List.of();
            }
            // Never closed: its classes serve as long as the process.
            URLClassLoader loader = new URLClassLoader(jars(directory), ServiceJars.class.getClassLoader());
            List<FileService> services = new ArrayList<>();
            ServiceLoader.load(FileService.class, loader).forEach(services::add);
            return List.copyOf(services);
        }

        private static URL[] jars(Path directory) {
            List<URL> jars = new ArrayList<>();
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.jar")) {
                for (Path jar : found) {
                    jars.add(jar.toUri().toURL());
                }
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the services in " + directory, e);
            }
            return jars.toArray(new URL[0]);
        }
    }
}
