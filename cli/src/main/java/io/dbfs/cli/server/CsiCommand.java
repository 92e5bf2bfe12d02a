package io.dbfs.cli.server;

import io.dbfs.admin.connection.Addresses;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.log.Logs;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.log.LogFormat;
import io.dbfs.csi.CsiDriver;
import io.dbfs.csi.CsiDriver.MountedHost;
import io.dbfs.csi.CsiDriver.SystemContact;
import io.dbfs.daemon.process.ShutdownSequence;
import io.dbfs.daemon.process.SystemdNotifier;
import io.dbfs.host.HostSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code dbfs csi}. */
@Command(
        name = "csi",
        description = {
            "Runs the CSI driver for Kubernetes in the foreground.",
            "Each volume is a directory in the filesystem. With --mount, the driver also publishes"
                    + " volumes to the containers on this host. Other orchestrators that support CSI can use it too."
        },
        footer = {
            "dbfs csi --endpoint unix:///csi/csi.sock --supernodes host1:7400",
            "dbfs csi --endpoint unix:///csi/csi.sock --mount /mnt/dbfs --node-id host2"
        })
final class CsiCommand extends BaseCommand {
    private static final String SCHEME = "unix://";

    @Option(
            names = "--endpoint",
            paramLabel = "SOCKET",
            required = true,
            description = "The Unix socket to listen on, such as unix:///csi/csi.sock.")
    private String endpoint;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = "/volumes",
            description = "The directory that holds the volumes, relative to the root of the mount (default:"
                    + " ${DEFAULT-VALUE}).")
    private String directory;

    @Option(
            names = "--supernodes",
            paramLabel = "HOST:PORT[,...]",
            description = "The supernode addresses, used to create and delete volumes. Not required on a host that has"
                    + " joined a system.")
    private @Nullable String supernodes;

    @Option(
            names = "--mount",
            paramLabel = "DIR",
            description = "The DBFS mount point on this host, used to publish volumes to containers.")
    private @Nullable Path mount;

    @Option(
            names = "--node-id",
            paramLabel = "NAME",
            description = "The name of this host in the orchestrator. Required with --mount.")
    private @Nullable String nodeId;

    @Option(
            names = "--kubelet-plugins",
            paramLabel = "DIR",
            description =
                    "Register the driver in this kubelet plugin directory, such as /var/lib/kubelet/plugins_registry.")
    private @Nullable Path plugins;

    @Override
    protected void run() {
        CsiDriver.Config config = new CsiDriver.Config(socket(), directory, system(), host());
        if (config.system().isEmpty() && config.host().isEmpty()) {
            throw CommandFailure.usage("csi: --supernodes or --mount is missing");
        }
        Logs.ofServer(verbose(), LogFormat.TEXT);
        try (ShutdownSequence lifetime = ShutdownSequence.begin()) {
            lifetime.add("driver", CsiDriver.start(config));
            out().println("csi: serving " + endpoint);
            SystemdNotifier.ready("serving " + endpoint);
            lifetime.awaitEnd();
            SystemdNotifier.stopping();
        } catch (IOException e) {
            throw CommandFailure.failed(endpoint + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Path socket() {
        Path socket = Path.of(endpoint.startsWith(SCHEME) ? endpoint.substring(SCHEME.length()) : endpoint);
        if (!socket.isAbsolute()) {
            throw CommandFailure.usage(
                    "--endpoint: " + endpoint + " (expected: a Unix socket, such as unix:///csi/csi.sock)");
        }
        return socket;
    }

    private Optional<SystemContact> system() {
        HostSettings host = HostSettings.current();
        List<String> addresses = supernodes == null ? host.supernodes() : Addresses.parse("--supernodes", supernodes);
        return addresses.isEmpty() ? Optional.empty() : Optional.of(new SystemContact(addresses, host.security()));
    }

    private Optional<MountedHost> host() {
        if (mount == null && nodeId == null && plugins == null) {
            return Optional.empty();
        }
        if (mount == null || nodeId == null) {
            throw CommandFailure.usage(
                    "csi: --mount or --node-id is missing (expected: both, to publish volumes to containers)");
        }
        return Optional.of(new MountedHost(nodeId, mount.toAbsolutePath().normalize(), Optional.ofNullable(plugins)));
    }
}
