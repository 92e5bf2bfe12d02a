/**
 * Builds requests and converts between protobuf messages and the records of {@link io.dbfs.client.model}. Start with
 * {@link NameCalls} for the supernode and {@link ContentsCalls} for the clusters.
 */
@NullMarked
package io.dbfs.client.codec;

import org.jspecify.annotations.NullMarked;
