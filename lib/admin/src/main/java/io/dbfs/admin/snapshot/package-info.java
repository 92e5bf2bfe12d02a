/** Creates, lists, compares and deletes snapshots. */
@NullMarked
package io.dbfs.admin.snapshot;

import org.jspecify.annotations.NullMarked;
