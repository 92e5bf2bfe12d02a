/** Backups of a group's state: read from its leader, kept in a file, and brought back. */
@NullMarked
package io.dbfs.raft.backup;

import org.jspecify.annotations.NullMarked;
