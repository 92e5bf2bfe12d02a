package io.dbfs.cli.health;

import io.dbfs.cli.progress.Verdict;
import io.dbfs.cli.system.AlignedTable;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.proto.ActivityRow;
import io.dbfs.proto.GetActivityRequest;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.rpc.process.SlowWait;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Help.Ansi;

/**
 * What a mount, a user, a directory or a node is busy with. The component names are those of its JSON: they may be added, but not changed
 * or removed.
 *
 * @param subject such as "host:/mnt/data", a uid, a path, or a node's name
 * @param latencySeconds mean duration of an operation
 */
public record ActivityView(String subject, double operationsPerSecond, double bytesPerSecond, double latencySeconds) {
    /** More would not fit on a screen. */
    private static final int SHOWN_MAX = 20;
    /** What dbfs slow lists as well. */
    private static final long SLOW_SECONDS = SlowWait.SLOW.toSeconds();

    /** Asks the supernode's leader for the busiest. */
    public static List<ActivityView> ask(SystemAccess access, ActivityGrouping grouping) {
        GetActivityRequest request =
                GetActivityRequest.newBuilder().setGrouping(grouping).build();
        return of(access.supernode(calls -> calls.call(HealthChecksGrpc.getGetActivityMethod(), request))
                .getRowsList());
    }

    private static List<ActivityView> of(List<ActivityRow> rows) {
        return rows.stream()
                .map(row -> new ActivityView(
                        row.getSubject(),
                        row.getOperationsPerSecond(),
                        row.getBytesPerSecond(),
                        (double) row.getLatencyMicros() / TimeUnit.SECONDS.toMicros(1)))
                .toList();
    }

    /** The first 20 as a table. */
    static String text(String heading, List<ActivityView> rows, Ansi colours) {
        AlignedTable table = new AlignedTable("OPERATIONS/S", "BYTES/S", "LATENCY", heading.toUpperCase(Locale.ROOT));
        rows.stream()
                .limit(SHOWN_MAX)
                .forEach(row -> table.row(
                        String.format(
                                Locale.ROOT, row.operationsPerSecond < 10 ? "%.1f" : "%.0f", row.operationsPerSecond),
                        Quantities.describeBytes(Math.round(row.bytesPerSecond)),
                        row.latency(colours),
                        row.subject));
        return table.toString().stripTrailing();
    }

    private Object latency(Ansi colours) {
        String text = String.format(Locale.ROOT, "%.2f ms", latencySeconds * TimeUnit.SECONDS.toMillis(1));
        return latencySeconds < SLOW_SECONDS ? text : Verdict.WARNING.paint(text, colours);
    }
}
