package io.dbfs.cli.start;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.daemon.process.User;
import io.dbfs.setup.HostDeparture;
import java.io.IOException;
import java.io.PrintWriter;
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
final class LeaveCommand extends BaseCommand {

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

    /** Reports completed steps, either immediately as text or at the end as one JSON object. */
    private static final class Steps {
        private final PrintWriter out;
        private final boolean json;
        private final JsonArray done = new JsonArray();

        Steps(PrintWriter out, boolean json) {
            this.out = out;
            this.json = json;
        }

        /**
         * Records a step.
         *
         * @param action a word, such as {@code stopped}
         * @param subject what it was done to
         */
        void add(String action, String subject) {
            if (json) {
                JsonObject step = new JsonObject();
                step.addProperty("action", action);
                step.addProperty("subject", subject);
                done.add(step);
            } else {
                out.printf("%-8s %s%n", action, subject);
                out.flush();
            }
        }

        /** Ends the output of a command that has succeeded. */
        void finish() {
            if (json) {
                JsonObject object = new JsonObject();
                object.addProperty("result", done.isEmpty() ? "unchanged" : "left");
                object.add("steps", done);
                out.println(object);
            } else if (done.isEmpty()) {
                out.println("this host does not belong to a system");
            }
            out.flush();
        }
    }
}
