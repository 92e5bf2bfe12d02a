package io.dbfs.cluster.contents;

import io.dbfs.cluster.contents.state.ContentsLimits;
import io.dbfs.cluster.contents.state.ContentsState;
import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.ChunkSlice;
import io.dbfs.proto.Extent;
import java.util.List;

/** Validates a client's extents before anything is changed. */
final class NewExtents {
    private NewExtents() {}

    /**
     * Registers the new chunks and validates the extents.
     *
     * @throws FsException EINVAL for an invalid extent, EFBIG beyond the largest file size, EIO for a chunk that is unknown or
     *     under-replicated
     */
    static void accept(ContentsState state, InodeId inode, List<ChunkInfo> newChunks, List<Extent> extents, long base) {
        if (extents.size() > ContentsLimits.COMMIT_EXTENTS_MAX) {
            throw invalid(
                    "extents: " + extents.size() + " (expected: at most " + ContentsLimits.COMMIT_EXTENTS_MAX + ")");
        }
        newChunks.forEach(chunk -> state.chunks().register(chunk, inode));
        long inlineBytes = 0;
        for (Extent extent : extents) {
            check(state, extent, base);
            inlineBytes += extent.getInline().size();
        }
        if (inlineBytes > ContentsLimits.COMMIT_INLINE_BYTES_MAX) {
            throw invalid("inline bytes: " + inlineBytes + " (expected: at most "
                    + ContentsLimits.COMMIT_INLINE_BYTES_MAX + ")");
        }
    }

    private static void check(ContentsState state, Extent extent, long base) {
        long length = Integer.toUnsignedLong(extent.getLength());
        if (length == 0) {
            throw invalid("extent length: 0 (expected: > 0)");
        }
        Files.requireSize(extent.getOffset());
        Files.requireSize(base + extent.getOffset() + length);
        switch (extent.getSourceCase()) {
            case CHUNK -> checkSlice(state, extent.getChunk(), length);
            case INLINE -> {
                if (extent.getInline().size() != length) {
                    throw invalid("inline bytes: " + extent.getInline().size() + " (expected: " + length + ")");
                }
            }
            case HOLE -> {}
            case SOURCE_NOT_SET -> throw invalid("extent without a source");
        }
    }

    private static void checkSlice(ContentsState state, ChunkSlice slice, long length) {
        String name = "chunk " + Long.toHexString(slice.getChunkId());
        long chunkLength = Integer.toUnsignedLong(state.chunks()
                .find(new ChunkId(slice.getChunkId()))
                .orElseThrow(() -> new FsException(Errno.EIO, name + " is unknown"))
                .getLength());
        if (Integer.toUnsignedLong(slice.getChunkOffset()) + length > chunkLength) {
            throw invalid(name + ": slice ends after its " + chunkLength + " bytes");
        }
    }

    private static FsException invalid(String message) {
        return new FsException(Errno.EINVAL, message);
    }
}
