/**
 * Provides in-memory implementations of a key-value store and a replicated group for tests. Start with
 * {@link MemoryKvStore} and {@link LocalGroup}.
 */
@NullMarked
package io.dbfs.machine.memory;

import org.jspecify.annotations.NullMarked;
