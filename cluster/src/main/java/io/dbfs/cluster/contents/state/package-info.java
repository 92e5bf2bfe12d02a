/**
 * This package defines the replicated tables of a cluster: files, extents, chunks, nodes and locks. Start with
 * {@link ContentsTables}. Queries read them through {@link ContentsView}, and commands change them through
 * {@link ContentsState}.
 */
@NullMarked
package io.dbfs.cluster.contents.state;

import org.jspecify.annotations.NullMarked;
