package io.dbfs.cli.start;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.host.setup.HostSetup;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs init}. */
@Command(
        name = "init",
        description = {
            "Creates a new system with this host as its first server.",
            "Creates a certificate authority (CA), starts a supernode (the metadata service) and a"
                    + " storage node, and prints the commands that other hosts use to join. Existing files are"
                    + " kept, so it is safe to run the command again."
        },
        footer = {"dbfs init", "dbfs init --address 10.0.0.1 --data /srv/dbfs"})
public final class InitCommand extends BaseCommand {

    @Mixin
    private HostOptions host;

    @Override
    protected void run() throws IOException {
        new HostSetup(host.plan(), host.starts(), out()).init();
    }
}
