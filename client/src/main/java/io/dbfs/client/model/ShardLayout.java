package io.dbfs.client.model;

import java.util.Map;
import java.util.Optional;

/**
 * The data shards of an erasure-coded chunk, each of which holds a contiguous part of it.
 *
 * @param shards those that can be read directly, by index
 */
public record ShardLayout(int shardBytes, Map<Integer, ChunkPlacement> shards) {
    /** The layout of a replicated chunk. */
    public static final ShardLayout NONE = new ShardLayout(Integer.MAX_VALUE, Map.of());

    public boolean isEncoded() {
        return shardBytes != Integer.MAX_VALUE;
    }

    /** Returns the shard that holds a whole range of the chunk, if it can be read directly. */
    public Optional<ChunkPlacement> holding(int offset, int length) {
        return spansShards(offset, length) ? Optional.empty() : Optional.ofNullable(shards.get(offset / shardBytes));
    }

    public boolean spansShards(int offset, int length) {
        return length > shardBytes - offsetInShard(offset);
    }

    public int offsetInShard(int offset) {
        return offset % shardBytes;
    }
}
