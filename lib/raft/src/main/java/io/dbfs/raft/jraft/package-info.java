/** Replication by JRaft. Only this package and its subpackages depend on JRaft. */
@NullMarked
package io.dbfs.raft.jraft;

import org.jspecify.annotations.NullMarked;
