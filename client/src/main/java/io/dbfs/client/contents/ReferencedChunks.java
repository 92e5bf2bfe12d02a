package io.dbfs.client.contents;

import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.model.ChunkPlacement;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.FileExtents;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The chunks that a file's extents refer to, and their nodes.
 *
 * @param attributes the file's attributes when the first page was fetched
 * @param minReplicas replicas required by this cluster; 0 when unknown
 * @param chunks chunks with at least one known node
 * @param lost chunks without any known node
 * @param extents extents that refer to a wanted chunk
 */
record ReferencedChunks(
        ContentsAttributes attributes,
        int minReplicas,
        Map<ChunkId, ChunkPlacement> chunks,
        Set<ChunkId> lost,
        List<Extent> extents,
        Map<ChunkId, Integer> lengths) {
    /** This limit prevents endless loops. */
    private static final int PAGES_MAX = 100_000;

    /**
     * Fetches the extents from the cluster, page by page.
     *
     * @param wanted chunks whose extents are returned
     */
    static ReferencedChunks of(InodeId inode, ContentsClient contents, Set<ChunkId> wanted) {
        FileExtents page = ask(inode, contents, 0);
        ReferencedChunks found = new ReferencedChunks(
                page.attributes(),
                page.minReplicas(),
                new HashMap<>(),
                new HashSet<>(),
                new ArrayList<>(),
                new HashMap<>());
        long from = 0;
        for (int pages = 1; ; pages++) {
            page.extents().forEach(extent -> found.add(extent, wanted));
            boolean more = page.completeTo() < page.attributes().sizeBytes() && page.completeTo() > from;
            if (!more) {
                found.lost.removeAll(found.chunks.keySet());
                return found;
            }
            if (pages == PAGES_MAX) {
                throw new FsException(Errno.EIO, inode + " has too many extents to make them durable");
            }
            from = page.completeTo();
            page = ask(inode, contents, from);
        }
    }

    private void add(Extent extent, Set<ChunkId> wanted) {
        ChunkId id;
        int length;
        if (extent.source() instanceof ExtentSource.Stored stored) {
            id = stored.chunk().chunk();
            length = stored.chunkLength();
            chunks.put(id, stored.chunk());
        } else if (extent.source() instanceof ExtentSource.Lost gone) {
            id = gone.chunk();
            length = gone.chunkLength();
            lost.add(id);
        } else {
            return;
        }
        if (wanted.contains(id)) {
            lengths.put(id, length);
            extents.add(extent);
        }
    }

    private static FileExtents ask(InodeId inode, ContentsClient contents, long from) {
        return contents.extents(inode, from, Long.MAX_VALUE - from, 0);
    }
}
