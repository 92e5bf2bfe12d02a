/**
 * This package stores a node's chunks on disk. Chunks are written once, verified when they are read, and recovered
 * after a crash. Start with {@link ChunkStore}, which {@link FileChunkStore} implements.
 */
@NullMarked
package io.dbfs.cluster.chunk.store;

import org.jspecify.annotations.NullMarked;
