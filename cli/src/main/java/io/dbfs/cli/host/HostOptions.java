package io.dbfs.cli.host;

import io.dbfs.common.security.PeerIdentity;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.daemon.process.User;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.host.HostName;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Says what this host is called, where others reach it, and where its files are. */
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

    @Option(names = "--no-start", description = "Write the files, but do not start the services.")
    private boolean noStart;

    private static final int PORT_MAX = 65_535 - 200;

    /**
     * The host as these options describe it.
     *
     * @throws CommandFailure if they make no sense, or this user may not set up a host
     */
    HostPlan plan() {
        String called = Optional.ofNullable(name).orElseGet(HostName::current);
        if (!PeerIdentity.isName(called)) {
            throw CommandFailure.usage("--name: " + called + " (expected: 1 to 63 letters, digits, '.', '_' and '-')");
        }
        if (port < 1 || port > PORT_MAX) {
            throw CommandFailure.usage("--port: " + port + " (expected: 1 to " + PORT_MAX + ")");
        }
        if (address != null && !isHost(address)) {
            throw CommandFailure.usage("--address: " + address
                    + " (expected: an IP address, or a host name of letters, digits, '.' and '-')");
        }
        if (!User.isRoot()) {
            throw CommandFailure.failed("only root can set up a host");
        }
        return new HostPlan(
                called,
                Optional.ofNullable(address).map(HostOptions::withoutBrackets).orElseGet(HostOptions::ownAddress),
                port,
                config.toAbsolutePath().normalize(),
                data.toAbsolutePath().normalize());
    }

    private boolean isHost(String text) {
        String host = withoutBrackets(text);
        // The zone of a link-local address, as in fe80::1%eth0, means nothing on other hosts.
        return !host.isEmpty() && !host.contains("%") && new HostPort(host, port).hasValidHost();
    }

    private static String withoutBrackets(String host) {
        return host.replaceFirst("^\\[(.*)]$", "$1");
    }

    boolean starts() {
        return !noStart;
    }

    /** Debian maps a host's own name to 127.0.1.1, where no other host reaches it. */
    private static String ownAddress() {
        try {
            InetAddress own = InetAddress.getLocalHost();
            if (own instanceof Inet4Address && !own.isLoopbackAddress()) {
                return own.getHostAddress();
            }
        } catch (UnknownHostException e) {
            // As for a loopback address.
        }
        return OutgoingAddress.find()
                .orElseThrow(() ->
                        CommandFailure.usage("cannot detect the address of this host (expected: --address HOST)"));
    }
}
