/** Chunk transfer: the client side of writing and reading chunks, also used by nodes to forward chunks to each other. */
@NullMarked
package io.dbfs.rpc.bulk;

import org.jspecify.annotations.NullMarked;
