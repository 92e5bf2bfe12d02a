/** JRaft's storage: the log on segment files, and the locations of log, state and snapshots. */
@NullMarked
package io.dbfs.raft.jraft.storage;

import org.jspecify.annotations.NullMarked;
