/**
 * Transfers chunks to and from storage nodes, with chain uploads, hedged reads and short-circuit local reads. Start
 * with {@link ChunkTransport} and its implementation {@link WireChunkTransport}.
 */
@NullMarked
package io.dbfs.client.chunk;

import org.jspecify.annotations.NullMarked;
