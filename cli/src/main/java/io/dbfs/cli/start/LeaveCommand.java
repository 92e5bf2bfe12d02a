package io.dbfs.cli.start;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.daemon.process.User;
import io.dbfs.setup.HostDeparture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code dbfs leave}. */
@Command(
        name = "leave",
        description = {
            "Removes this host from its system.",
            "Reverses `dbfs init` or `dbfs join`: moves the data of this host to the other nodes, stops"
                    + " its mounts and services, revokes its certificates and deletes its configuration.",
            "Data directories are kept. If the command is interrupted, run it again to continue."
        },
        footer = "dbfs leave")
public final class LeaveCommand extends BaseCommand {

    @Option(
            names = "--config",
            paramLabel = "DIR",
            defaultValue = "/etc/dbfs",
            description = "The directory for configuration files and certificates (default: ${DEFAULT-VALUE}).")
    private Path config;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            defaultValue = "1h",
            description =
                    "How long to wait for the other nodes to copy the data of this host (default: ${DEFAULT-VALUE}).")
    private String patience;

    @Option(
            names = {"-f", "--force"},
            description = {
                "Leave even if the system is unreachable or depends on this host, or if the mounts are in use.",
                "Files whose only replica is on this host are lost."
            })
    private boolean force;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    @Override
    protected void run() throws IOException {
        Duration wait = Quantities.duration(patience)
                .filter(time -> !time.isNegative())
                .orElseThrow(() -> CommandFailure.usage("--wait: " + patience + " (expected: a time, such as 1h)"));
        if (!User.isRoot()) {
            throw CommandFailure.failed("only root can remove a host from its system");
        }
        Steps steps = new Steps(out(), json);
        new HostDeparture(config.toAbsolutePath().normalize(), force, wait, steps::add).run();

        steps.finish();
    }
}
