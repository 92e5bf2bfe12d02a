/** Serves a replica's change log over gRPC. */
@NullMarked
package io.dbfs.raft.changes;

import org.jspecify.annotations.NullMarked;
