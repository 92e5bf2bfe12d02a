package io.dbfs.cli.storage;

import io.dbfs.admin.check.CopyCheck;
import io.dbfs.admin.check.ScrubReport;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.common.config.Quantities;
import java.util.List;

/** Formats the results of scrubs. */
final class ScrubText {
    private ScrubText() {}

    static String text(CopyCheck check) {
        return check.node() + ": " + check.intact() + " intact" + list("damaged", check.damaged())
                + list("missing", check.missing())
                + list("not verified because the node did not respond", check.unverified());
    }

    private static String list(String what, List<String> chunks) {
        return chunks.isEmpty() ? "" : "; " + chunks.size() + " " + what + ": " + String.join(" ", chunks);
    }

    static String text(ScrubReport report) {
        AlignedTable table =
                new AlignedTable("NODE", "PASS", "BEGAN", "ENDED", "COPIES", "BYTES", "DAMAGED", "REPAIRED", "MISSING");
        for (ScrubReport.Node node : report.nodes()) {
            if (node.current() != null) {
                row(table, node.name(), node.current().percent() + " %", node.current());
            }
            if (node.last() != null) {
                row(table, node.name(), "last", node.last());
            }
            if (node.current() == null && node.last() == null) {
                table.row(node.name(), node.answers() ? "none yet" : "no answer", "", "", "", "", "", "", "");
            }
        }
        return "Cluster " + report.cluster() + "\n" + table;
    }

    private static void row(AlignedTable table, String node, String name, ScrubReport.Pass pass) {
        table.row(
                node,
                name,
                pass.began(),
                pass.ended() == null ? "" : pass.ended(),
                pass.copies(),
                Quantities.describeBytes(pass.bytes()),
                pass.damaged(),
                pass.repaired(),
                pass.missing());
    }
}
