package io.dbfs.cli.storage;

import io.dbfs.admin.check.CopyCheck;
import io.dbfs.admin.check.FileChunks;
import io.dbfs.admin.check.LostReport;
import io.dbfs.admin.check.ReplicaAdmin;
import io.dbfs.admin.check.ScrubReport;
import io.dbfs.admin.json.JsonText;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.ClusterOptions;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.cli.monitor.LostText;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ClusterStatus;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs scrub}. */
@Command(
        name = "scrub",
        description = {
            "Verifies the replicas of one file or of all files.",
            "With FILE, verifies all replicas of that file immediately. Damaged or missing replicas are"
                    + " repaired from intact ones.",
            "Exits with status 1 if a replica is damaged or missing, or could not be verified."
        },
        footer = {"dbfs scrub /projects/plan.txt", "dbfs scrub start"})
final class ScrubCommand extends BaseCommand {
    @Mixin
    private SystemOptions system;

    // If the parameter were required, picocli would also demand it when a subcommand is given.
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            converter = PathArgument.class,
            description = PathArgument.DESCRIPTION)
    private @Nullable String path;

    @Mixin
    private Output.Document output;

    @Override
    protected void run() {
        String named = path;
        if (named == null) {
            throw invalid("a file is missing (expected: FILE, or the command start or status)");
        }
        FileChunks file = system.admin().replicas().chunks(named);
        List<CopyCheck> checks = system.admin().replicas().verify(file);
        output.print(checks, (_, out) -> print(named, file, checks, out));
        requireGood(named, file, checks);
    }

    private static void print(String path, FileChunks file, List<CopyCheck> checks, PrintWriter out) {
        int chunks = file.chunks().size();
        out.println(NameOutput.shown(path) + ": " + chunks + (chunks == 1 ? " chunk" : " chunks")
                + (file.inlineBytes() > 0
                        ? ", plus inline data in the metadata, which is verified on every read"
                        : ""));
        checks.forEach(check -> out.println("  " + ScrubText.text(check)));
    }

    private static void requireGood(String path, FileChunks file, List<CopyCheck> checks) {
        long bad = checks.stream().mapToInt(CopyCheck::bad).sum() + file.absent();
        if (bad > 0 && file.chunks().stream().anyMatch(ChunkInfo::hasStripe)) {
            throw CommandFailure.failed(
                    Quoting.name(path) + ": " + bad + (bad == 1 ? " shard or replica is" : " shards or replicas are")
                            + " damaged or missing; repair is automatic if enough are intact, which dbfs why shows");
        }
        if (bad > 0) {
            throw CommandFailure.failed(Quoting.name(path) + ": " + bad + (bad == 1 ? " replica is" : " replicas are")
                    + " damaged or missing, and will be repaired from the other replicas; run the command again to"
                    + " confirm");
        }
        if (checks.stream().anyMatch(check -> !check.unverified().isEmpty())) {
            throw CommandFailure.failed(Quoting.name(path)
                    + ": some replicas were not verified; run the command again when all nodes are running");
        }
    }

    @Command(
            name = "start",
            description = {
                "Starts a scrub on all nodes without waiting for `scrub_interval`.",
                "A scrub that is already running continues. The command returns immediately; use `dbfs scrub"
                        + " status` to follow the progress."
            },
            footer = "dbfs scrub start")
    void start(@Mixin ClusterOptions system) {
        List<String> unreachable = new ArrayList<>();
        for (ReplicaAdmin.ScrubStart start : system.admin().replicas().startScrub()) {
            start.began()
                    .ifPresentOrElse(
                            time -> out().println(start.node() + ": scrubbing since " + time),
                            () -> unreachable.add(start.node()));
        }
        if (!unreachable.isEmpty()) {
            throw CommandFailure.failed("no response from " + String.join(", ", unreachable)
                    + "; start these nodes, then run the command again");
        }
    }

    @Command(
            name = "status",
            description = {
                "Shows the time and the results of the last scrub on each node.",
                "Also lists the files that have no intact replica, and exits with status 1 if there are any."
            },
            footer = "dbfs scrub status")
    void status(
            @Mixin ClusterOptions system,
            @Option(
                            names = "--json",
                            description =
                                    "Print the output as JSON, without the lost files (see `dbfs status --lost --json`).")
                    boolean json) {
        ReplicaAdmin replicas = system.admin().replicas();
        List<ClusterStatus> clusters = system.admin().clusters();
        List<ScrubReport> reports = clusters.stream().map(replicas::scrubs).toList();
        if (json) {
            out().println(JsonText.of(reports));
            return;
        }
        reports.forEach(report -> out().print(ScrubText.text(report)));
        LostReport lost = replicas.lost(clusters, progress());
        out().print(LostText.render(lost));
        LostText.requireNone(lost);
    }

    /** Formats the results of scrubs. */
    private static final class ScrubText {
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
            AlignedTable table = new AlignedTable(
                    "NODE", "PASS", "STARTED", "FINISHED", "REPLICAS", "BYTES", "DAMAGED", "REPAIRED", "MISSING");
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
}
