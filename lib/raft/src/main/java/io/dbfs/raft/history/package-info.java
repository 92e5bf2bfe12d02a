/** Frees the history of deleted snapshots on a group's leader. */
@NullMarked
package io.dbfs.raft.history;

import org.jspecify.annotations.NullMarked;
