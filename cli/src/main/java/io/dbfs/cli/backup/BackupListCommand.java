package io.dbfs.cli.backup;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.AlignedTable;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ScheduledBackup;
import io.dbfs.proto.SupernodeStatus;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code dbfs backup list}. */
@Command(
        name = "list",
        description = {
            "Lists the scheduled backups on the supernode hosts.",
            "Asks each running supernode process for its own backups, and works without a leader."
        },
        footer = "dbfs backup list")
final class BackupListCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Option(names = "--json", description = "Print one JSON object per supernode process.")
    private boolean json;

    @Override
    public void run() {
        Logs.ofTool(common);
        PrintWriter out = spec.commandLine().getOut();
        try (SystemAccess access = new SystemAccess(system)) {
            List<SupernodeStatus> supernodes = access.status().getSupernodesList();
            if (json) {
                supernodes.forEach(supernode -> out.println(json(supernode)));
            } else {
                print(supernodes, out);
            }
        }
        out.flush();
    }

    private static void print(List<SupernodeStatus> supernodes, PrintWriter out) {
        AlignedTable table = new AlignedTable("SUPERNODE", "CREATED", "SIZE", "PATH");
        for (SupernodeStatus supernode : supernodes) {
            for (ScheduledBackup backup : supernode.getScheduledBackups().getBackupsList()) {
                table.row(
                        supernode.getAddress(),
                        time(backup),
                        Quantities.describeBytes(backup.getBytes()),
                        backup.getPath());
            }
        }
        out.print(table);
        for (SupernodeStatus supernode : supernodes) {
            String remark = switch (state(supernode)) {
                case UNREACHABLE -> "not responding";
                case OFF -> "scheduled backups are off";
                case FAILING ->
                    "the last attempt failed: "
                            + supernode.getScheduledBackups().getFailure();
                case OK -> supernode.getScheduledBackups().getBackupsCount() == 0 ? "no backup yet" : "";
            };
            if (!remark.isEmpty()) {
                out.println(supernode.getAddress() + ": " + remark);
            }
        }
    }

    private static JsonObject json(SupernodeStatus supernode) {
        JsonArray backups = new JsonArray();
        for (ScheduledBackup backup : supernode.getScheduledBackups().getBackupsList()) {
            JsonObject entry = new JsonObject();
            entry.addProperty("path", backup.getPath());
            entry.addProperty("time", time(backup));
            entry.addProperty("bytes", backup.getBytes());
            backups.add(entry);
        }
        JsonObject object = new JsonObject();
        object.addProperty("supernode", supernode.getAddress());
        object.addProperty("state", state(supernode).name().toLowerCase(Locale.ROOT));
        object.addProperty("failure", supernode.getScheduledBackups().getFailure());
        object.add("backups", backups);
        return object;
    }

    private enum State {
        OK,
        FAILING,
        OFF,
        UNREACHABLE
    }

    private static State state(SupernodeStatus supernode) {
        if (!supernode.hasReplica() || supernode.getReplica().getState() == ReplicaState.REPLICA_UNREACHABLE) {
            return State.UNREACHABLE;
        }
        if (!supernode.hasScheduledBackups()) {
            return State.OFF;
        }
        return supernode.getScheduledBackups().getFailure().isEmpty() ? State.OK : State.FAILING;
    }

    private static String time(ScheduledBackup backup) {
        return Instant.ofEpochMilli(backup.getTimeMillis())
                .truncatedTo(ChronoUnit.SECONDS)
                .toString();
    }
}
