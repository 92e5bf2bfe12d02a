package io.dbfs.cli.storage;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.ScheduledBackup;
import io.dbfs.proto.SupernodeStatus;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** Formats the scheduled backups of supernode processes as text and as JSON. */
final class ScheduledBackupText {
    private ScheduledBackupText() {}

    static void print(List<SupernodeStatus> supernodes, PrintWriter out) {
        AlignedTable table = new AlignedTable("SUPERNODE", "CREATED", "METADATA", "PATH");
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
                case OFF -> "scheduled metadata backups are off";
                case FAILING ->
                    "the last attempt failed: "
                            + supernode.getScheduledBackups().getFailure();
                case OK -> supernode.getScheduledBackups().getBackupsCount() == 0 ? "no backup yet" : "";
            };
            if (!remark.isEmpty()) {
                out.println(supernode.getAddress() + ": " + remark);
            }
        }
        out.println("These backups contain only metadata. For backups of file contents, see: dbfs backup target list");
    }

    static JsonObject json(SupernodeStatus supernode) {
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
