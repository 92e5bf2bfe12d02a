package io.dbfs.client.contents;

import io.dbfs.common.InodeId;
import io.dbfs.common.buffer.BufferPool;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Creates the readers of a mount, which share its block cache and read-ahead buffers. Thread-safe. */
public final class ReaderFactory {
    private final BlockCache blocks;
    private final BufferPool readAheadPool;
    private final long fileReadAheadBytes;
    private final ReadSources sources;
    private final Consumer<InodeId> outdatedMaps;
    private final LongSupplier nanoTime;

    /**
     * @param readAheadPool provides buffers of {@link ReadAhead#UNIT_BYTES}
     * @param fileReadAheadBytes limits the prefetched data of one handle
     * @param outdatedMaps is called with each file whose cached extents refer to a chunk that has moved
     */
    public ReaderFactory(
            BlockCache blocks,
            BufferPool readAheadPool,
            long fileReadAheadBytes,
            ReadSources sources,
            Consumer<InodeId> outdatedMaps,
            LongSupplier nanoTime) {
        this.blocks = blocks;
        this.readAheadPool = readAheadPool;
        this.fileReadAheadBytes = fileReadAheadBytes;
        this.sources = sources;
        this.outdatedMaps = outdatedMaps;
        this.nanoTime = nanoTime;
    }

    public FileReader reader(InodeId inode, FileState state, HomeCluster home, FileReader.Extents extents) {
        return new FileReader(inode, state, home, extents, blocks, sources, outdatedMaps, nanoTime);
    }

    public ReadAhead readAhead(HomeCluster home) {
        return new ReadAhead(home.transport(), readAheadPool, fileReadAheadBytes);
    }
}
