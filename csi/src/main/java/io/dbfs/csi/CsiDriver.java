package io.dbfs.csi;

import com.google.protobuf.BoolValue;
import io.dbfs.common.Version;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.proto.csi.IdentityGrpc;
import io.dbfs.proto.csi.InfoRequest;
import io.dbfs.proto.csi.NoFields;
import io.dbfs.proto.csi.PluginCapabilities;
import io.dbfs.proto.csi.PluginCapability;
import io.dbfs.proto.csi.PluginInfo;
import io.dbfs.proto.csi.ProbeReply;
import io.dbfs.proto.csi.RegisteredPlugin;
import io.dbfs.proto.csi.RegistrationGrpc;
import io.dbfs.proto.csi.RegistrationStatus;
import io.dbfs.proto.csi.RegistrationStatusReply;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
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
     * The configuration of the driver.
     *
     * @param socket the socket on which it listens
     * @param directory the path of the directory of volumes, relative to the root that mounts see
     * @param system present if the driver creates and deletes volumes
     * @param host present if the driver publishes volumes to containers on this host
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
        // Each call gets a thread, because deletions take minutes and must not block other calls. The few callers limit
        // their own concurrency.
        ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.factory("csi"));
        CsiCalls calls = new CsiCalls();
        UnixSocketServer server = UnixSocketServer.start(config.socket(), services(calls, config, volumes), threads);
        // Registration comes last, because the kubelet calls the driver immediately.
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

    /** Reports the driver's identity and readiness. */
    private static final class CsiIdentity extends IdentityGrpc.IdentityImplBase {
        private final CsiCalls calls;
        private final boolean managesVolumes;
        private final BooleanSupplier ready;

        /** @param managesVolumes whether {@link CsiController} is served */
        CsiIdentity(CsiCalls calls, boolean managesVolumes, BooleanSupplier ready) {
            this.calls = calls;
            this.managesVolumes = managesVolumes;
            this.ready = ready;
        }

        @Override
        public void getPluginInfo(NoFields request, StreamObserver<PluginInfo> caller) {
            calls.answer(
                    caller,
                    () -> PluginInfo.newBuilder()
                            .setName(CsiDriver.NAME)
                            .setVendorVersion(Version.current())
                            .build());
        }

        @Override
        public void getPluginCapabilities(NoFields request, StreamObserver<PluginCapabilities> caller) {
            PluginCapabilities.Builder capabilities = PluginCapabilities.newBuilder();
            if (managesVolumes) {
                capabilities.addCapabilities(PluginCapability.newBuilder()
                        .setService(PluginCapability.Service.newBuilder()
                                .setType(PluginCapability.Service.Type.CONTROLLER_SERVICE)));
                capabilities
                        .addCapabilitiesBuilder()
                        .getVolumeExpansionBuilder()
                        .setType(PluginCapability.VolumeExpansion.Type.ONLINE);
            }
            calls.answer(caller, capabilities::build);
        }

        @Override
        public void probe(NoFields request, StreamObserver<ProbeReply> caller) {
            calls.answer(
                    caller,
                    () -> ProbeReply.newBuilder()
                            .setReady(BoolValue.of(ready.getAsBoolean()))
                            .build());
        }
    }

    /** Registers the driver's socket with the kubelet, which retries after a failure. Thread-safe. */
    private static final class KubeletRegistration extends RegistrationGrpc.RegistrationImplBase {

        private static final String STORAGE_DRIVER = "CSIPlugin";
        /** The version of the Container Storage Interface. The kubelet only compares the major version. */
        private static final String INTERFACE_VERSION = "1.0.0";

        private final CsiCalls calls;
        private final Path driver;

        /** @param driver the driver's socket */
        KubeletRegistration(CsiCalls calls, Path driver) {
            this.calls = calls;
            this.driver = driver;
        }

        /** The socket to serve at, in the directory where the kubelet looks for plugins. */
        static Path socketIn(Path directory) {
            return directory.resolve(CsiDriver.NAME + "-reg.sock");
        }

        @Override
        public void getInfo(InfoRequest request, StreamObserver<RegisteredPlugin> caller) {
            calls.answer(
                    caller,
                    () -> RegisteredPlugin.newBuilder()
                            .setType(STORAGE_DRIVER)
                            .setName(CsiDriver.NAME)
                            .setEndpoint(driver.toString())
                            .addSupportedVersions(INTERFACE_VERSION)
                            .build());
        }

        @Override
        public void notifyRegistrationStatus(
                RegistrationStatus status, StreamObserver<RegistrationStatusReply> caller) {
            if (status.getPluginRegistered()) {
                LOG.info("registered with the kubelet");
            } else {
                LOG.warn("the kubelet has refused the driver: {}", status.getError());
            }
            calls.answer(caller, RegistrationStatusReply::getDefaultInstance);
        }
    }
}
