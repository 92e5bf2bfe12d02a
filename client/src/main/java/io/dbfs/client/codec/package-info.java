/**
 * Converts between protobuf messages and the records of {@link io.dbfs.client.model}, so that the rest of the client is free of
 * protobuf. Uses no other package of the client.
 */
@NullMarked
package io.dbfs.client.codec;

import org.jspecify.annotations.NullMarked;
