/** Writes and reads the records in shared memory from which the next daemon continues this mount's work. */
@NullMarked
package io.dbfs.client.takeover;

import org.jspecify.annotations.NullMarked;
