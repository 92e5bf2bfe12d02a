/**
 * This package receives, forwards, serves and verifies the chunks of a node. Start with {@link ChunkService}.
 * {@link ChunkCopier} fetches replicas for repair, {@link Scrubber} verifies them, and {@link DescriptorServer} serves
 * short-circuit local reads.
 */
@NullMarked
package io.dbfs.cluster.chunk;

import org.jspecify.annotations.NullMarked;
