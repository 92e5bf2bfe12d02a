/**
 * Implements the client side of chunk transfers, which nodes also use to forward chunks to each other. Start with
 * {@link ChunkWrite} and {@link ChunkRead}.
 */
@NullMarked
package io.dbfs.rpc.bulk;

import org.jspecify.annotations.NullMarked;
