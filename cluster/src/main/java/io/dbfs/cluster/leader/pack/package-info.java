/** Moves the inline data of small files out of the replicated state into shared chunks, called packs, and reads it back. */
@NullMarked
package io.dbfs.cluster.leader.pack;

import org.jspecify.annotations.NullMarked;
