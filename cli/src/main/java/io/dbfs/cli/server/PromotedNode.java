package io.dbfs.cli.server;

import io.dbfs.proto.PromoteNodeReply;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The result of {@code dbfs node promote}. The component names are the JSON format. */
record PromotedNode(String cluster, String node, @Nullable String lastChange, List<String> removed) {
    static PromotedNode of(String cluster, String node, PromoteNodeReply reply) {
        long nanos = reply.getLastChangeNanos();
        return new PromotedNode(
                cluster,
                node,
                nanos == 0
                        ? null
                        : Instant.EPOCH
                                .plusNanos(nanos)
                                .truncatedTo(ChronoUnit.MILLIS)
                                .toString(),
                reply.getLostList());
    }

    void print(PrintWriter out) {
        if (lastChange == null && removed.isEmpty()) {
            out.println("node " + node + " leads cluster " + cluster + ", and there is no lost node to remove");
            return;
        }
        out.println("node " + node + " now leads cluster " + cluster
                + (lastChange == null
                        ? ""
                        : "; its last change was made at " + lastChange + ", and any later changes are lost"));
        if (!removed.isEmpty()) {
            out.println("Never start these nodes with their old metadata again: " + String.join(", ", removed));
            out.println("Add new nodes, restart the mounts and gateways, and run: dbfs status --lost");
        }
    }
}
