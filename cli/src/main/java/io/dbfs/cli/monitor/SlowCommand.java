package io.dbfs.cli.monitor;

import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.status.SlowView;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.Output;
import io.dbfs.proto.GetStatusReply;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs slow}. */
@Command(
        name = "slow",
        description = {
            "Lists operations that have been waiting for more than a second.",
            "For mounts and gateways, it shows whether an operation is waiting for a node, a leader or a"
                    + " process that holds a lock. Mounts report these operations every 2 seconds.",
            "For supernodes and storage nodes, it shows whether a request is waiting for a disk, a"
                    + " quorum, another node or a mount that must invalidate its cache."
        },
        footer = "dbfs slow --paths")
final class SlowCommand extends BaseCommand {
    @Mixin
    private ClusterOptions system;

    @Mixin
    private Output.Document output;

    @Mixin
    private PathOptions paths;

    @Override
    protected void run() {
        AdminClient admin = system.admin();
        GetStatusReply status = admin.status();
        List<SlowView> slow = admin.health().slow(status, err()::println, files -> paths.of(files, admin, progress()));
        output.println(slow, text(slow));
        SystemAccess.requireLeader(status);
    }

    /** A table for mounts and one for servers, each if it has rows. */
    private static String text(List<SlowView> slow) {
        if (slow.isEmpty()) {
            return "no operation has been waiting for more than a second";
        }
        AlignedTable mounts = new AlignedTable("FOR", "HOST", "MOUNT POINT", "OPERATION", "FILE", "WAITS FOR");
        AlignedTable servers = new AlignedTable("FOR", "SERVER", "REQUEST", "FROM", "WAITS FOR");
        for (SlowView one : slow) {
            String time = String.format(Locale.ROOT, "%.0f s", one.waitingSeconds());
            if (one.server() == null) {
                mounts.row(
                        time,
                        one.host(),
                        orUnknown(one.mountPoint()),
                        one.operation(),
                        orUnknown(one.file()),
                        orUnknown(one.waitsFor()));
            } else {
                servers.row(time, one.server(), one.operation(), orUnknown(one.caller()), orUnknown(one.waitsFor()));
            }
        }
        boolean inMounts = slow.stream().anyMatch(one -> one.server() == null);
        boolean inServers = slow.stream().anyMatch(one -> one.server() != null);
        return ((inMounts ? mounts : "") + (inMounts && inServers ? "\n" : "") + (inServers ? servers : ""))
                .stripTrailing();
    }

    private static String orUnknown(@Nullable String text) {
        return text == null ? "-" : text;
    }
}
