package io.dbfs.cli.base;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Addresses;
import io.dbfs.host.HostCertificate;
import io.dbfs.host.SystemFinder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Selects the system of a command, and connects to it. The client is closed when the command ends. */
public abstract class SystemChoice implements AutoCloseable {
    @Option(
            names = "--supernodes",
            order = 11,
            paramLabel = "HOST:PORT[,...]",
            description = "The supernode addresses. Default: the system that this host has joined or mounted.")
    private @Nullable String supernodes;

    @Option(
            names = "--timeout",
            order = 30,
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to wait for a server to respond (default: ${DEFAULT-VALUE}).")
    private String timeout;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private @Nullable AdminClient admin;

    /** Returns the mount point that selects the system, if one was given. */
    protected @Nullable Path directory() {
        return null;
    }

    /** Returns the cluster to which the command is limited, if one was given. */
    abstract @Nullable String cluster();

    /** Returns a client with the certificate of this host. */
    public final AdminClient admin() {
        if (admin == null) {
            List<String> addresses = supernodes();
            Duration limit = timeout();
            admin = HostCertificate.select(addresses).connect(limit, cluster());
        }
        return admin;
    }

    /** Returns the addresses that were given, or else those of the mount that was named or contains a path, or else those of this host. */
    public final List<String> supernodes() {
        if (supernodes != null) {
            return Addresses.parse("--supernodes", supernodes);
        }
        Path directory = directory();
        if (directory != null) {
            return SystemFinder.supernodes(directory);
        }
        return PathOperands.supernodes(command)
                .filter(mounted -> !SystemFinder.isJoined(mounted))
                .orElseGet(this::defaultSupernodes);
    }

    /** Returns the addresses to use if the arguments select no system. */
    protected List<String> defaultSupernodes() {
        return SystemFinder.supernodes(null);
    }

    /** Returns how long to wait for a leader's answer. */
    public final Duration timeout() {
        return ArgumentChecks.duration("--timeout", timeout, "a time, such as 10s");
    }

    @Override
    public final void close() {
        if (admin != null) {
            admin.close();
        }
    }
}
