package io.dbfs.cli.monitor;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.status.StatusJson;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.Terminal;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.ExitCode;
import io.dbfs.proto.GetStatusReply;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs status}. */
@Command(
        name = "status",
        description = {
            "Shows the state of supernodes, clusters, nodes and mounts.",
            "The output includes leaders, load, free space and under-replicated chunks. Without"
                    + " arguments, it describes the system that this host has joined or mounted.",
            "Exits with status 3 if the supernode has no leader, and with status 4 if the Raft replica"
                    + " of a server is not running."
        },
        footer = {"dbfs status", "dbfs status --lost -0", "dbfs status --supernodes host1:7400 --json"})
final class StatusCommand extends BaseCommand {

    @Mixin
    private ClusterOptions system;

    @Mixin
    private Output.Document output;

    @Option(
            names = "--lost",
            description = {
                "List the chunks that have no readable replica with the paths of their files, and the files that a restore may have left empty.",
                "This scans the whole namespace. Exits with status 1 if anything is listed."
            })
    private boolean lost;

    @Option(
            names = {"-0", "--null"},
            description =
                    "With --lost, print only the paths of all affected files, each ending with a NUL byte, for `rsync --from0 --files-from`. Exits with status 3 if the list cannot be completed.")
    private boolean nullTerminated;

    @Override
    protected void run() {
        if (nullTerminated && (!lost || output.isJson())) {
            throw CommandFailure.usage("-0 requires --lost, and cannot be combined with --json");
        }
        AdminClient admin = system.admin();
        if (lost) {
            LostListing listing = new LostListing(admin, progress());
            if (nullTerminated) {
                listing.printPaths(out());
            } else {
                listing.printReport(output);
            }
            return;
        }
        GetStatusReply status = admin.status();
        out().println(
                        output.isJson()
                                ? StatusJson.render(status, Instant.now())
                                : new StatusText(Terminal.colours())
                                        .render(status)
                                        .stripTrailing());
        SystemAccess.requireLeader(status);
        List<String> idle = Replicas.notRunning(status);
        if (!idle.isEmpty()) {
            throw CommandFailure.of(ExitCode.DEGRADED, "replicas are not running: " + String.join("; ", idle));
        }
    }
}
