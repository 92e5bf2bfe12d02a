package io.dbfs.client.contents;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.chunk.ChunkTransport;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.common.ChunkId;
import io.dbfs.common.ClusterId;
import io.dbfs.common.FsException;
import io.dbfs.common.buffer.BufferPool;
import io.dbfs.common.metrics.CacheCounts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Off-heap cache of chunk blocks for small random reads. Chunks are immutable, so blocks never become stale. Thread-safe. */
public final class BlockCache {
    /** Nodes read and verify whole blocks of this size anyway. */
    static final int BLOCK_BYTES = 64 << 10;

    private static final int BLOCKS_AT_ONCE = 4;

    private final BufferPool pool;
    private final Cache<Key, Block> blocks;
    /** Whether a block was loaded since the last {@link #trim}. */
    private volatile boolean used;

    private final CacheCounts counts = new CacheCounts();

    private record Key(ClusterId cluster, ChunkId chunk, int index) {}

    private record Block(SharedBuffer buffer, CompletableFuture<Void> loaded) {}

    public BlockCache(long limitBytes) {
        this.pool = BufferPool.forDirectIo(limitBytes, BLOCKS_AT_ONCE);
        this.blocks = Caffeine.newBuilder()
                // The remaining 20 % are reserved for blocks that are evicted while they are being read.
                .maximumSize((limitBytes - limitBytes / 5) / BLOCK_BYTES)
                .executor(Runnable::run)
                .<Key, Block>removalListener((key, block, cause) -> {
                    if (block != null) {
                        block.buffer().release();
                    }
                })
                .build();
    }

    /** Reads {@code length} bytes of a chunk, starting at its {@code from}, into {@code target}. */
    void read(ClusterId cluster, ChunkTransport transport, ExtentSource.Stored chunk, int length, ByteBuffer target) {
        int position = chunk.from();
        int end = position + length;
        // All blocks are requested before the first wait, so that an unaligned read takes only one round trip.
        int first = position / BLOCK_BYTES;
        List<@Nullable Block> requested = new ArrayList<>();
        for (int index = first; index * BLOCK_BYTES < end; index++) {
            counts.lookup();
            requested.add(request(cluster, transport, chunk, index));
        }
        while (position < end) {
            int index = position / BLOCK_BYTES;
            int start = index * BLOCK_BYTES;
            int count = Math.min(end, start + BLOCK_BYTES) - position;
            ByteBuffer part = target.slice(target.position() + position - chunk.from(), count);
            readBlock(
                    transport, key(cluster, chunk, index), requested.get(index - first), chunk, position - start, part);
            position += count;
        }
    }

    /** Drops all blocks if none was loaded since the last call. Returns the released bytes. */
    public long trim() {
        if (used) {
            used = false;
            return 0;
        }
        blocks.invalidateAll();
        // The first call frees nothing yet, because the blocks were in use until now.
        return pool.trim() + pool.trim();
    }

    /** Returns the hit and miss counts. */
    public CacheCounts counts() {
        return counts;
    }

    /** Bytes allocated for blocks. */
    public long allocatedBytes() {
        return pool.allocatedBytes();
    }

    /** Drops all blocks. */
    public void clear() {
        blocks.invalidateAll();
    }

    /** A failed load is replaced. It remains in the cache if its read has already failed at an earlier block. */
    private @Nullable Block request(ClusterId cluster, ChunkTransport transport, ExtentSource.Stored chunk, int index) {
        Key key = key(cluster, chunk, index);
        Block cached = blocks.getIfPresent(key);
        if (cached != null) {
            if (!cached.loaded().isCompletedExceptionally()) {
                return cached;
            }
            blocks.asMap().remove(key, cached);
        }
        return blocks.get(key, missing -> load(transport, chunk, index));
    }

    private static Key key(ClusterId cluster, ExtentSource.Stored chunk, int index) {
        return new Key(cluster, chunk.chunk().chunk(), index);
    }

    private void readBlock(
            ChunkTransport transport,
            Key key,
            @Nullable Block block,
            ExtentSource.Stored chunk,
            int from,
            ByteBuffer target) {
        if (block == null || !block.buffer().retain()) {
            // No free buffer, or just evicted: read without the cache.
            Fetch.await(transport.read(chunk.chunk(), key.index() * BLOCK_BYTES + from, target));
            return;
        }
        try {
            Fetch.await(block.loaded());
            target.put(block.buffer().slice(from, target.remaining()));
        } catch (FsException e) {
            blocks.asMap().remove(key, block);
            throw e;
        } finally {
            block.buffer().release();
        }
    }

    private @Nullable Block load(ChunkTransport transport, ExtentSource.Stored chunk, int index) {
        used = true;
        counts.miss();
        SharedBuffer buffer = SharedBuffer.poll(pool, BLOCK_BYTES);
        if (buffer == null || !buffer.retain()) {
            return null;
        }
        int start = index * BLOCK_BYTES;
        int length = Math.min(BLOCK_BYTES, chunk.chunkLength() - start);
        CompletableFuture<Void> loaded = transport.read(chunk.chunk(), start, buffer.slice(0, length));
        return new Block(buffer, loaded.whenComplete((done, failure) -> buffer.release()));
    }
}
