package io.dbfs.cli.monitor;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.replica.LostReport;
import io.dbfs.admin.status.StatusJson;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.output.Terminal;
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
        footer = {"dbfs status", "dbfs status --supernodes host1:7400 --json"})
public final class StatusCommand extends BaseCommand {

    @Mixin
    private ClusterOptions system;

    @Mixin
    private Output.Document output;

    @Option(
            names = "--lost",
            description = {
                "List the chunks that have no readable replica, and the paths of their files.",
                "This scans the whole namespace. Exits with status 1 if any chunks are lost."
            })
    private boolean lost;

    @Override
    protected void run() {
        AdminClient admin = system.admin();
        if (lost) {
            LostReport report = admin.replicas().lost(admin.clusters(), progress());
            output.println(LostText.view(report), LostText.render(report).stripTrailing());
            LostText.requireNone(report);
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
