package io.dbfs.cli.start;

import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.User;
import io.dbfs.host.ServerUnit;
import io.dbfs.rpc.HostPort;
import io.dbfs.setup.DiskArgument;
import io.dbfs.setup.HostPlan;
import io.dbfs.setup.HostSetup;
import io.dbfs.setup.OutgoingAddress;
import io.dbfs.setup.SupernodeKeyChoice;
import io.dbfs.support.host.HostName;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for this host's name, advertised address and directories. */
final class HostOptions {
    @Option(
            names = "--address",
            paramLabel = "HOST",
            description = "The host name or IP address that other hosts use to reach this host (default: detected"
                    + " automatically).")
    private @Nullable String address;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of this host in the system (default: its host name).")
    private @Nullable String name;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "7400",
            description = "The supernode port (default: ${DEFAULT-VALUE}). The storage node uses this port plus 100."
                    + " Each server also uses the next port for Raft.")
    private int port;

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "/etc/dbfs",
            description = "The directory for configuration files and certificates (default: ${DEFAULT-VALUE}).")
    private Path config;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "/var/lib/dbfs",
            description = "The directory for the data of the servers (default: ${DEFAULT-VALUE}).")
    private Path data;

    @Option(
            names = "--disk",
            paramLabel = "DIR",
            description =
                    "An empty directory on a disk for file contents; repeat it for each disk. --data then holds only metadata. Use `ssd:DIR` or `hdd:DIR` to override the detected class.")
    private List<String> disks = new ArrayList<>();

    @Option(
            names = "--mount",
            paramLabel = "DIR",
            description =
                    "Mount the filesystem on this directory, now and at every boot. The directory is created if necessary.")
    private @Nullable Path mountPoint;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description =
                    "In an encrypted system, the file with the key of this host's supernode process, preferably on another disk than the data. It is created if necessary.")
    private @Nullable Path keyFile;

    @Option(
            names = "--key-command",
            paramLabel = "COMMAND",
            description = "A shell command that prints that key, instead of --key-file.")
    private @Nullable String keyCommand;

    @Option(names = "--no-start", description = "Write the files, but do not start the services.")
    private boolean noStart;

    private static final int PORT_MAX = 65_535 - 200;

    /** Returns the setup that these options describe. */
    HostSetup setup(PrintWriter out) throws IOException {
        HostPlan plan = plan();
        if (mountPoint != null && (noStart || !plan.config().equals(ServerUnit.CONFIGURATION))) {
            throw CommandFailure.usage(
                    "--mount cannot be combined with --no-start or --config; mount later with: dbfs mount DIR");
        }
        if (keyFile != null && keyCommand != null) {
            throw CommandFailure.usage("--key-file cannot be combined with --key-command");
        }
        return new HostSetup(
                plan,
                new SupernodeKeyChoice(
                        keyFile == null ? null : keyFile.toAbsolutePath().normalize(), keyCommand),
                !noStart,
                mountPoint == null ? null : mountPoint.toAbsolutePath().normalize(),
                out);
    }

    /**
     * The host as these options describe it.
     *
     * @throws CommandFailure if they make no sense, or this user may not set up a host
     */
    private HostPlan plan() {
        String called = Optional.ofNullable(name).orElseGet(HostName::current);
        ArgumentChecks.requireName("--name", called);
        ArgumentChecks.requireRange("--port", port, 1, PORT_MAX);
        if (address != null && !isHost(address)) {
            throw CommandFailure.usage("--address: " + address
                    + " (expected: an IP address, or a host name of letters, digits, '.' and '-')");
        }
        if (!User.isRoot()) {
            throw CommandFailure.failed("only root can set up a host");
        }
        return new HostPlan(
                called,
                Optional.ofNullable(address).map(HostOptions::withoutBrackets).orElseGet(OutgoingAddress::own),
                port,
                config.toAbsolutePath().normalize(),
                data.toAbsolutePath().normalize(),
                disks.stream().map(DiskArgument::parse).toList());
    }

    private boolean isHost(String text) {
        String host = withoutBrackets(text);
        // The zone of a link-local address, as in fe80::1%eth0, means nothing on other hosts.
        return !host.isEmpty() && !host.contains("%") && new HostPort(host, port).hasValidHost();
    }

    private static String withoutBrackets(String host) {
        return host.replaceFirst("^\\[(.*)]$", "$1");
    }
}
