/** The list of snapshots in the namespace, and the differences between snapshots. */
@NullMarked
package io.dbfs.names.snapshot;

import org.jspecify.annotations.NullMarked;
