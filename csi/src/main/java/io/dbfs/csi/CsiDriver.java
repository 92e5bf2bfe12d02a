package io.dbfs.csi;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.SecurityDirectory;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A storage driver that serves an orchestrator on this host. */
public final class CsiDriver implements AutoCloseable {
    /** The driver's name, to which classes and volumes of the orchestrator refer. */
    public static final String NAME = "csi.dbfs.io";

    private static final Logger LOG = LoggerFactory.getLogger(CsiDriver.class);

    private final UnixSocketServer server;
    private final Optional<UnixSocketServer> registration;
    private final Optional<VolumeSystem> volumes;
    private final ExecutorService threads;

    /**
     * What the driver does.
     *
     * @param socket where it is called
     * @param directory path of the directory of volumes, from the root that mounts see
     * @param system if it creates and deletes volumes
     * @param host if it gives them to containers of this host
     */
    public record Config(Path socket, String directory, Optional<SystemContact> system, Optional<MountedHost> host) {}

    /**
     * The system with the volumes.
     *
     * @param supernodes host:port of each supernode process
     * @param security the {@link SecurityDirectory}; empty: no encryption
     */
    public record SystemContact(List<String> supernodes, Optional<Path> security) {}

    /**
     * A host with containers.
     *
     * @param id its name, as the orchestrator knows it
     * @param mount where it has mounted the system
     * @param plugins where the kubelet looks for plugins; empty: another process registers the driver
     */
    public record MountedHost(String id, Path mount, Optional<Path> plugins) {}

    private CsiDriver(
            UnixSocketServer server,
            Optional<UnixSocketServer> registration,
            Optional<VolumeSystem> volumes,
            ExecutorService threads) {
        this.server = server;
        this.registration = registration;
        this.volumes = volumes;
        this.threads = threads;
    }

    /** Starts to serve; the system need not be reachable yet. */
    public static CsiDriver start(Config config) throws IOException {
        Optional<VolumeSystem> volumes = config.system().map(system -> new VolumeSystem(system, config.directory()));
        // As many as there are calls: deletions take minutes, and must not keep others waiting. Callers are few, and
        // limited.
        ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.factory("csi"));
        CsiCalls calls = new CsiCalls();
        UnixSocketServer server = UnixSocketServer.start(config.socket(), services(calls, config, volumes), threads);
        // Last: the kubelet calls the driver at once.
        Optional<Path> plugins = config.host().flatMap(MountedHost::plugins);
        Optional<UnixSocketServer> registration = Optional.empty();
        if (plugins.isPresent()) {
            registration = Optional.of(UnixSocketServer.start(
                    KubeletRegistration.socketIn(plugins.get()),
                    List.of(new KubeletRegistration(calls, config.socket()).bindService()),
                    threads));
        }
        return new CsiDriver(server, registration, volumes, threads);
    }

    private static List<ServerServiceDefinition> services(
            CsiCalls calls, Config config, Optional<VolumeSystem> volumes) {
        List<ServerServiceDefinition> services = new ArrayList<>();
        volumes.ifPresent(system -> services.add(new CsiController(calls, system::provisioner).bindService()));
        BooleanSupplier ready = () -> true;
        if (config.host().isPresent()) {
            MountedHost host = config.host().get();
            PublishedVolumes published = new PublishedVolumes(host.mount(), config.directory());
            services.add(new CsiNode(calls, host.id(), published).bindService());
            ready = published::isReady;
        }
        services.add(new CsiIdentity(calls, volumes.isPresent(), ready).bindService());
        return services;
    }

    /** Accepts no more calls, and disconnects. Containers keep their volumes. */
    @Override
    public void close() throws IOException {
        if (registration.isPresent()) {
            registration.get().close();
        }
        server.close();
        if (!DaemonThreads.finish(threads)) {
            LOG.info("calls still in progress are aborted when the process exits");
        }
        volumes.ifPresent(VolumeSystem::close);
    }
}
