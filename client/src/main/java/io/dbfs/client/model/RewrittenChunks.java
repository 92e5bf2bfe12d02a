package io.dbfs.client.model;

import io.dbfs.common.ChunkId;
import io.dbfs.common.InodeId;
import java.util.List;
import java.util.Map;

/**
 * Chunks of a file that were rewritten elsewhere. Extents that still refer to the old chunks are to refer to the new ones.
 *
 * @param version the file's version when its extents were read
 * @param extents those that referred to the old chunks
 * @param replacements the new chunks by the old ones
 */
public record RewrittenChunks(
        InodeId inode, long version, List<Extent> extents, Map<ChunkId, StoredChunk> replacements) {
    public RewrittenChunks {
        extents = List.copyOf(extents);
        replacements = Map.copyOf(replacements);
    }

    /**
     * The replacement of an old chunk.
     *
     * @throws IllegalArgumentException if there is none
     */
    public StoredChunk replacement(ChunkId old) {
        StoredChunk chunk = replacements.get(old);
        if (chunk == null) {
            throw new IllegalArgumentException("chunk " + old + " of " + inode + " has no replacement");
        }
        return chunk;
    }
}
