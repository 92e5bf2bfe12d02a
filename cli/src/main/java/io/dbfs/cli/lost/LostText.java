package io.dbfs.cli.lost;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.GsonBuilder;
import io.dbfs.cli.options.NameOutput;
import io.dbfs.cli.system.AlignedTable;
import java.util.List;
import java.util.stream.Collectors;

/** Formats lost chunks as text and as JSON. */
public final class LostText {
    private LostText() {}

    public static String render(LostReport lost) {
        if (lost.chunks().isEmpty()) {
            return "No chunk is lost.\n";
        }
        AlignedTable table = new AlignedTable("CLUSTER", "CHUNK", "BYTES", "COPIES", "INODE", "PATH");
        for (LostReport.Chunk chunk : lost.chunks()) {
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
        return table + (lost.complete() ? "" : "  ... and more\n");
    }

    /** The summary on standard error. */
    public static String summary(LostReport lost) {
        return "chunks lost: " + lost.chunks().size() + ", in " + lost.files()
                + " files; restart unreachable nodes, or restore these files from a backup";
    }

    private static String paths(List<String> paths) {
        return paths.isEmpty()
                ? "(no name: unlinked but still open)"
                : paths.stream().map(NameOutput::shown).collect(Collectors.joining(", "));
    }

    private static String copies(LostReport.Chunk chunk) {
        String damaged = nodes("damaged or missing on ", chunk.damagedOn());
        String silent = nodes("unreachable: ", chunk.silentOn());
        return damaged + (damaged.isEmpty() || silent.isEmpty() ? "" : "; ") + silent;
    }

    private static String nodes(String what, List<Integer> nodes) {
        return nodes.isEmpty()
                ? ""
                : what + nodes.stream().map(node -> "n" + node).collect(Collectors.joining(" "));
    }

    /** The component names of these records are the format: they may be added, but not changed or removed. */
    public static String json(LostReport lost) {
        return new GsonBuilder()
                .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
                .setPrettyPrinting()
                .disableHtmlEscaping()
                .create()
                .toJson(new LostView(
                        lost.chunks().stream()
                                .map(chunk -> new ChunkView(
                                        chunk.cluster(),
                                        chunk.id(),
                                        chunk.length(),
                                        chunk.damagedOn(),
                                        chunk.silentOn(),
                                        chunk.files().stream()
                                                .map(inode ->
                                                        new FileView(Long.toUnsignedString(inode), lost.pathsOf(inode)))
                                                .toList()))
                                .toList(),
                        lost.complete()));
    }

    private record LostView(List<ChunkView> lostChunks, boolean complete) {}

    private record ChunkView(
            String cluster,
            String chunk,
            long length,
            List<Integer> damagedOn,
            List<Integer> silentOn,
            List<FileView> files) {}

    private record FileView(String inode, List<String> paths) {}
}
