package io.dbfs.cli.system;

import io.dbfs.common.config.Quantities;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Selects the system and clusters for a command, and the timeout for their leaders. */
public class SystemChoice {
    @Option(
            names = "--supernodes",
            order = 11,
            paramLabel = "HOST:PORT[,...]",
            description = "The supernode addresses. Default: the system that this host has joined or mounted.")
    private @Nullable String supernodes;

    @Option(names = "--cluster", order = 10, paramLabel = "NAME", description = "Limit the command to this cluster.")
    private @Nullable String cluster;

    @Option(
            names = "--timeout",
            order = 30,
            paramLabel = "TIME",
            defaultValue = "10s",
            description = "How long to wait for a server to respond (default: ${DEFAULT-VALUE}).")
    private String timeout;

    /** The mount that was named; null if none was. */
    @Nullable
    Path directory() {
        return null;
    }

    /**
     * The supernodes to contact: the given ones, or those of the named mount, of the system that this host has
     * joined, or of the only mount.
     */
    public List<String> supernodes() {
        if (supernodes != null) {
            return Addresses.parse("--supernodes", supernodes);
        }
        List<String> joined = HostSettings.current().supernodes();
        if (directory() == null && !joined.isEmpty()) {
            return joined;
        }
        try {
            return Running.choose(directory()).supernodes();
        } catch (IOException e) {
            throw CommandFailure.failed("cannot list the running mounts: " + e.getMessage());
        }
    }

    /** How long to wait for a leader's answer. */
    public Duration timeout() {
        return Quantities.duration(timeout)
                .filter(time -> !time.isZero() && !time.isNegative())
                .orElseThrow(() -> CommandFailure.usage("--timeout: " + timeout + " (expected: a time, such as 10s)"));
    }

    /** The status reduced to the selected cluster, if one was named. */
    GetStatusReply chosen(GetStatusReply status) {
        return cluster == null
                ? status
                : status.toBuilder()
                        .clearClusters()
                        .addClusters(named(status, cluster))
                        .build();
    }

    private static ClusterStatus named(GetStatusReply status, String name) {
        return status.getClustersList().stream()
                .filter(candidate -> candidate.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> CommandFailure.failed(
                        "no cluster is named " + name + " (available: " + names(status.getClustersList()) + ")"));
    }

    private static String names(List<ClusterStatus> clusters) {
        return clusters.isEmpty()
                ? "none"
                : clusters.stream().map(ClusterStatus::getName).collect(Collectors.joining(", "));
    }
}
