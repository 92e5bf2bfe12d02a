/** The part of a cluster's leader in taking, comparing and deleting snapshots. */
@NullMarked
package io.dbfs.cluster.leader.snapshot;

import org.jspecify.annotations.NullMarked;
