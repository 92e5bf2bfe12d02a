package io.dbfs.client;

import io.dbfs.client.contents.BlockCache;
import io.dbfs.client.contents.ChunkBuffer;
import io.dbfs.client.contents.ReadAhead;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.takeover.KeptStore;

/**
 * The off-heap memory of a mount, with one limit per part.
 *
 * @param written data that no node has stored yet
 * @param readAhead prefetched data
 * @param blocks data cached from random reads
 * @param store has the memory for written data if the mount has a keeper; {@code written} then only limits it
 */
record MountBuffers(BufferPool written, BufferPool readAhead, BlockCache blocks, KeptStore store) {
    static MountBuffers of(MountConfig config, KeptStore store) {
        return new MountBuffers(
                BufferPool.of(config.writeBufferBytes()),
                BufferPool.forDirectIo(config.readAheadBytes(), ReadAhead.UNITS_AT_ONCE),
                new BlockCache(config.blockCacheBytes()),
                store);
    }

    /** Releases buffers that were not used since the last call. Returns their size in bytes. */
    long trim() {
        return written.trim() + store.trim() + readAhead.trim() + blocks.trim();
    }

    /** Registers a memory metric for each part. */
    void describe(Metrics metrics) {
        metrics.gauges(
                "dbfs_buffer_bytes", "Off-heap memory allocated for file data, whether in use or not.", values -> {
                    values.add(writtenBytes(), "use", "written");
                    values.add(readAhead.allocatedBytes(), "use", "read_ahead");
                    values.add(blocks.allocatedBytes(), "use", "block_cache");
                });
        blocks.counts().describe(metrics, "blocks");
    }

    /** Bytes of all buffers, in use or not. */
    long allocatedBytes() {
        return writtenBytes() + readAhead.allocatedBytes() + blocks.allocatedBytes();
    }

    private long writtenBytes() {
        return written.allocatedBytes()
                + store.allocatedBytes(ChunkBuffer.SMALL_SEGMENT_BYTES)
                + store.allocatedBytes(ChunkBuffer.LARGE_SEGMENT_BYTES);
    }
}
