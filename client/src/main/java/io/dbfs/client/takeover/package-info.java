/**
 * Writes and reads the records in shared memory from which the next daemon takes over a mount. Start with
 * {@link HandleRecords} for a simple case, and then read {@link KeptBatch} and {@link InheritedBatch} for uncommitted
 * writes.
 */
@NullMarked
package io.dbfs.client.takeover;

import org.jspecify.annotations.NullMarked;
