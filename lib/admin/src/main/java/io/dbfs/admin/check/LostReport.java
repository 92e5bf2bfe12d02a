package io.dbfs.admin.check;

import java.util.List;
import java.util.Map;

/**
 * Lost chunks and their files.
 *
 * @param paths of each inode, as text; none for an unlinked file that is still open
 * @param emptied the paths of empty files that may have lost their contents in a rollback
 * @param complete false if there are more than listed
 */
public record LostReport(List<Chunk> chunks, Map<Long, List<String>> paths, List<String> emptied, boolean complete) {
    /**
     * A chunk without an intact replica on a live node.
     *
     * @param damagedOn nodes whose replica is damaged or missing
     * @param silentOn unreachable nodes that may have an intact replica
     */
    public record Chunk(
            String cluster, String id, long length, List<Node> damagedOn, List<Node> silentOn, List<Long> files) {
        public Chunk {
            damagedOn = List.copyOf(damagedOn);
            silentOn = List.copyOf(silentOn);
            files = List.copyOf(files);
        }
    }

    /** A node of a chunk's cluster. */
    public record Node(int id, String name) {}

    public LostReport {
        chunks = List.copyOf(chunks);
        paths = Map.copyOf(paths);
        emptied = List.copyOf(emptied);
    }

    /** A report of chunks alone. */
    public LostReport(List<Chunk> chunks, Map<Long, List<String>> paths, boolean complete) {
        this(chunks, paths, List.of(), complete);
    }

    /** Files with at least one lost chunk. */
    public long files() {
        return chunks.stream()
                .flatMap(chunk -> chunk.files().stream())
                .distinct()
                .count();
    }

    public List<String> pathsOf(long inode) {
        return paths.getOrDefault(inode, List.of());
    }
}
