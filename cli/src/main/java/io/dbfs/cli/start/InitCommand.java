package io.dbfs.cli.start;

import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.ReplicaLimits;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs init}. */
@Command(
        name = "init",
        description = {
            "Creates a new system with this host as its first server.",
            "Creates a certificate authority (CA), starts a supernode (the metadata service) and a"
                    + " storage node, and prints the command that all other hosts use to join. Existing files are"
                    + " kept, so it is safe to run the command again."
        },
        footer = {"dbfs init --mount /mnt/dbfs", "dbfs init --address 10.0.0.1 --data /srv/dbfs"})
final class InitCommand extends BaseCommand {

    @Mixin
    private HostOptions host;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            description =
                    "The number of replicas of all data, from 1 to 5 (default: 2). `dbfs cluster set` changes it later.")
    private @Nullable Integer replicas;

    @Option(
            names = "--encrypt",
            description = "Encrypt the data on all hosts and all backups, and print the recovery key once.")
    private boolean encrypt;

    @Override
    protected void run() throws IOException {
        if (replicas != null) {
            ArgumentChecks.requireRange("--replicas", replicas, 1, ReplicaLimits.MAX);
        }
        host.setup(out()).init(replicas, encrypt);
    }
}
