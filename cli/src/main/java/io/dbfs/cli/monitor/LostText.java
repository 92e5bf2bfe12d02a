package io.dbfs.cli.monitor;

import io.dbfs.admin.check.LostReport;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.ByteText;
import java.util.List;
import java.util.stream.Collectors;

/** Formats lost chunks as text and as JSON. */
public final class LostText {
    private LostText() {}

    public static String render(LostReport lost) {
        StringBuilder text = new StringBuilder(chunks(lost));
        if (!lost.emptied().isEmpty()) {
            text.append("Empty files that may have lost their contents in a restore, rollback or failover:\n");
            lost.emptied()
                    .forEach(path ->
                            text.append("  ").append(NameOutput.shown(path)).append('\n'));
        }
        return text + (lost.complete() ? "" : "  ... and more; for the complete list, run: dbfs status --lost -0\n");
    }

    private static String chunks(LostReport lost) {
        if (lost.chunks().isEmpty()) {
            return "No chunk is lost.\n";
        }
        AlignedTable table = new AlignedTable("CLUSTER", "CHUNK", "BYTES", "COPIES", "INODE", "PATH");
        for (LostReport.Chunk chunk : lost.chunks()) {
            if (chunk.files().isEmpty()) {
                table.row(
                        chunk.cluster(),
                        chunk.id(),
                        chunk.length(),
                        copies(chunk),
                        "-",
                        "(only in snapshots; see: dbfs fsck)");
            }
            for (long inode : chunk.files()) {
                table.row(
                        chunk.cluster(),
                        chunk.id(),
                        chunk.length(),
                        copies(chunk),
                        Long.toUnsignedString(inode),
                        paths(lost.pathsOf(inode)));
            }
        }
        return table.toString();
    }

    /** Fails with a summary if a chunk is lost. */
    public static void requireNone(LostReport lost) {
        if (!lost.chunks().isEmpty()) {
            throw CommandFailure.failed(summary(lost));
        }
    }

    /** The summary on standard error. */
    static String summary(LostReport lost) {
        long files = lost.files();
        String remedy = files == 0
                ? "run dbfs fsck to find the snapshots that contain them"
                : "replace these files from a copy (to list them for rsync: dbfs status --lost -0)";
        return "chunks lost: " + lost.chunks().size() + ", in " + files + (files == 1 ? " file" : " files")
                + "; restart any unreachable nodes, or " + remedy;
    }

    private static String paths(List<String> paths) {
        return paths.isEmpty()
                ? "(no name: unlinked but still open, or left by a restore)"
                : paths.stream().map(NameOutput::shown).collect(Collectors.joining(", "));
    }

    private static String copies(LostReport.Chunk chunk) {
        if (chunk.damagedOn().isEmpty() && chunk.silentOn().isEmpty()) {
            return "too many shards are missing";
        }
        String damaged = nodes("damaged or missing on ", chunk.damagedOn());
        String unreachable = nodes("unreachable: ", chunk.silentOn());
        return damaged + (damaged.isEmpty() || unreachable.isEmpty() ? "" : "; ") + unreachable;
    }

    private static String nodes(String what, List<LostReport.Node> nodes) {
        return nodes.isEmpty()
                ? ""
                : what + nodes.stream().map(LostReport.Node::name).collect(Collectors.joining(", "));
    }

    private static List<Integer> ids(List<LostReport.Node> nodes) {
        return nodes.stream().map(LostReport.Node::id).toList();
    }

    /** The component names of these records are the format: they may be added, but not changed or removed. */
    static LostView view(LostReport lost) {
        return new LostView(
                lost.chunks().stream()
                        .map(chunk -> new ChunkView(
                                chunk.cluster(),
                                chunk.id(),
                                chunk.length(),
                                ids(chunk.damagedOn()),
                                ids(chunk.silentOn()),
                                chunk.files().stream()
                                        .map(inode -> new FileView(Long.toUnsignedString(inode), lost.pathsOf(inode)))
                                        .toList()))
                        .toList(),
                lost.emptied().stream().map(ByteText::toUnicode).toList(),
                lost.complete());
    }

    record LostView(List<ChunkView> lostChunks, List<String> emptiedFiles, boolean complete) {}

    private record ChunkView(
            String cluster,
            String chunk,
            long length,
            List<Integer> damagedOn,
            List<Integer> silentOn,
            List<FileView> files) {}

    private record FileView(String inode, List<String> paths) {}
}
