/**
 * Replicates a state machine with JRaft, and reopens or rebuilds a replica after a disk failure. Only this package and
 * its subpackages depend on JRaft. Start with {@link JRaftGroups}, which opens replicas, and then {@link JRaftGroup}
 * and {@link Replica}.
 */
@NullMarked
package io.dbfs.raft.jraft;

import org.jspecify.annotations.NullMarked;
