package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import java.time.Instant;
import java.util.Comparator;

/**
 * A sealed chunk in a store.
 *
 * @param length in bytes
 * @param sealedAt time by the node's clock
 */
public record ChunkEntry(ChunkId id, int length, Instant sealedAt) {
    /** Orders chunks by unsigned ID. */
    static final Comparator<ChunkEntry> BY_ID = (one, other) -> Long.compareUnsigned(one.id.value(), other.id.value());
}
