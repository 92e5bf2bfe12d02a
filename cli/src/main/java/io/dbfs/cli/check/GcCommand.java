package io.dbfs.cli.check;

import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.CollectChunksReply;
import io.dbfs.proto.CollectChunksRequest;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListHeldReply;
import io.dbfs.proto.ListHeldRequest;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.NodeStatus;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs gc}. */
@Command(
        name = "gc",
        description = {
            "Shows deleted data that still uses space, and starts garbage collection.",
            "Garbage collection runs automatically. Use this command to reclaim space sooner. It also compacts partly"
                    + " overwritten chunks and packs small files without waiting for them to stop changing."
        },
        footer = "dbfs gc --dry-run")
public final class GcCommand implements Runnable {
    @Mixin
    private SystemQuery query;

    @Option(names = "--dry-run", description = "Only show what is waiting to be deleted.")
    private boolean dryRun;

    @Override
    public void run() {
        try (SystemAccess access = query.open()) {
            query.print(collect(access), GcCommand::print);
        }
    }

    private GarbageReport collect(SystemAccess access) {
        GetStatusReply status = access.ledStatus();
        ListHeldReply held = access.supernode(
                calls -> calls.call(NamespaceChecksGrpc.getListHeldMethod(), ListHeldRequest.getDefaultInstance()));
        return new GarbageReport(
                status.getOrphans(),
                held.getMountsList().stream()
                        .map(mount ->
                                new GarbageReport.Holder(mount.getHost(), mount.getMountPoint(), mount.getFiles()))
                        .toList(),
                status.getReleasesPending(),
                status.getClustersList().stream()
                        .map(cluster -> collect(access, cluster))
                        .toList());
    }

    private GarbageReport.Cluster collect(SystemAccess access, ClusterStatus cluster) {
        CollectChunksReply reply = access.cluster(
                cluster,
                ContentsChecksGrpc.getCollectChunksMethod(),
                CollectChunksRequest.newBuilder().setStart(!dryRun).build());
        long stored = cluster.getNodesList().stream()
                .mapToLong(NodeStatus::getChunkBytes)
                .sum();
        return new GarbageReport.Cluster(
                cluster.getName(),
                reply.getFiles(),
                reply.getCopies(),
                Math.max(0, stored - cluster.getFigures().getReferencedBytes()),
                !dryRun);
    }

    private static void print(GarbageReport report, PrintWriter out) {
        out.println("deleted files that are still open: " + report.heldFiles());
        report.holders()
                .forEach(holder -> out.println(
                        "  " + holder.host() + ":" + holder.mountPoint() + " holds up to " + holder.files()));
        out.println("deleted files whose data has not been released yet: " + report.waitingFiles());
        for (GarbageReport.Cluster cluster : report.clusters()) {
            out.println("cluster " + cluster.name() + ": " + cluster.files() + " files being released, "
                    + cluster.copies() + " chunk replicas to be deleted, "
                    + Quantities.describeBytes(cluster.unreferencedBytes()) + " of unreferenced data on disk"
                    + (cluster.searching() ? "; garbage collection started" : ""));
        }
    }
}
