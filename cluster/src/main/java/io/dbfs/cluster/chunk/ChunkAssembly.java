package io.dbfs.cluster.chunk;

import io.dbfs.common.ChunkId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.rpc.bulk.BlockChecksums;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reassembles a chunk from verified pieces of several replicas, none of which needs to be whole. A source that does not answer or
 * lacks the chunk is not used again; one with a damaged piece is read block by block, and then moves to the end of the list. Not
 * thread-safe.
 */
final class ChunkAssembly {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkAssembly.class);

    private final ChunkId chunk;
    private final List<ChunkCopier.Source> sources;
    private final Fetch fetch;

    /** Reads verified bytes of a chunk from one source; fails with EIO if they are damaged there. */
    interface Fetch {
        void read(ChunkCopier.Source source, ChunkId chunk, int offset, ByteBuffer target);
    }

    ChunkAssembly(ChunkId chunk, List<ChunkCopier.Source> sources, Fetch fetch) {
        this.chunk = chunk;
        this.sources = new ArrayList<>(sources);
        this.fetch = fetch;
    }

    /**
     * Fills {@code target} with the chunk's bytes from {@code offset} on, which is a block's start.
     *
     * @throws FsException the last source's failure, if no source has one of the blocks
     */
    void read(int offset, ByteBuffer target) {
        FsException failure = attempt(offset, target.duplicate());
        if (failure == null) {
            return;
        }
        if (sources.isEmpty() || target.remaining() <= BlockChecksums.BLOCK_BYTES) {
            throw failure;
        }
        for (int done = 0; done < target.remaining(); done += BlockChecksums.BLOCK_BYTES) {
            int count = Math.min(BlockChecksums.BLOCK_BYTES, target.remaining() - done);
            FsException blockFailure = attempt(offset + done, target.slice(target.position() + done, count));
            if (blockFailure != null) {
                throw blockFailure;
            }
        }
    }

    /** Tries the sources in order; null if one of them returned all of it, else the last failure. */
    private @Nullable FsException attempt(int offset, ByteBuffer target) {
        FsException failure = null;
        for (ChunkCopier.Source source : List.copyOf(sources)) {
            try {
                fetch.read(source, chunk, offset, target.duplicate());
                return null;
            } catch (FsException e) {
                LOG.debug("chunk {} at {} from {}: {}", chunk, offset, source.node(), e.getMessage());
                failure = e;
                sources.remove(source);
                if (e.errno() == Errno.EIO) {
                    sources.add(source);
                }
            }
        }
        return failure == null ? new FsException(Errno.ENOENT, "chunk " + chunk + ": no source is left") : failure;
    }
}
