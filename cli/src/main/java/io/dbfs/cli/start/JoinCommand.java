package io.dbfs.cli.start;

import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.JoinToken;
import io.dbfs.setup.ClusterChoice;
import io.dbfs.setup.Enrollment;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs join TOKEN}. */
@Command(
        name = "join",
        description = {
            "Adds this host to an existing system.",
            "With the token that `dbfs init` prints, the first two hosts also run a supernode process.",
            "Obtains certificates, writes the configuration and starts the services for the roles in the"
                    + " token. Existing files and certificates are kept, so it is safe to run the command again. Only"
                    + " certificates that the system has revoked or forgotten are replaced."
        },
        footer = {
            "dbfs join TOKEN --mount /mnt/dbfs",
            "dbfs join TOKEN --address 10.0.0.2 --name host2",
            "dbfs join TOKEN --new-cluster second"
        })
final class JoinCommand extends BaseCommand {

    @Parameters(
            paramLabel = "TOKEN",
            arity = "1..*",
            hideParamSyntax = true,
            description =
                    "A join token from `dbfs init` or `dbfs token create`. Use `-` to read it from standard input.")
    private List<String> words;

    @Mixin
    private HostOptions host;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "The existing cluster that this host's storage node joins (default: main).")
    private @Nullable String cluster;

    @Option(
            names = "--new-cluster",
            paramLabel = "NAME",
            description =
                    "Create a cluster with this host as its first storage node. Further hosts join it with --cluster.")
    private @Nullable String newCluster;

    @Override
    protected void run() throws IOException {
        ClusterChoice choice = clusterChoice();
        JoinToken token = Enrollment.read(String.join(" ", words));
        host.setup(out()).join(token, choice);
    }

    private ClusterChoice clusterChoice() {
        if (cluster != null && newCluster != null) {
            throw CommandFailure.usage("--cluster cannot be combined with --new-cluster");
        }
        if (newCluster != null) {
            ArgumentChecks.requireName("--new-cluster", newCluster);
            return new ClusterChoice(ClusterChoice.Kind.NEW, newCluster);
        }
        if (cluster != null) {
            ArgumentChecks.requireName("--cluster", cluster);
            return new ClusterChoice(ClusterChoice.Kind.EXISTING, cluster);
        }
        return ClusterChoice.DEFAULT;
    }
}
