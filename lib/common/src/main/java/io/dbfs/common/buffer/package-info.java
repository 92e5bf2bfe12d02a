/**
 * Bounds the memory that a process uses. Start with {@link BufferPool} for off-heap file data, or with
 * {@link HeapBudget} for heap objects whose number users control.
 */
@NullMarked
package io.dbfs.common.buffer;

import org.jspecify.annotations.NullMarked;
