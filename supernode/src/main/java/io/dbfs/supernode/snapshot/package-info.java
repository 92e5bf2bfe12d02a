/** Takes snapshots across all clusters, runs their schedule, and lists them. */
@NullMarked
package io.dbfs.supernode.snapshot;

import org.jspecify.annotations.NullMarked;
