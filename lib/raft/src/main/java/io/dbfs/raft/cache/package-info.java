/** Decorators of a store: the pending commit is written with a delay. */
@NullMarked
package io.dbfs.raft.cache;

import org.jspecify.annotations.NullMarked;
