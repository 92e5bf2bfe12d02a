/**
 * This package contains the services of a cluster's leader, which rebuilds its in-memory state from heartbeats after an
 * election. Start with {@link ClusterLeader}. {@link ContentsService} serves files, {@link LocksService} serves locks,
 * {@link MembersService} serves nodes, {@link Allocator} places chunks, and {@link Packer} packs small files.
 */
@NullMarked
package io.dbfs.cluster.leader;

import org.jspecify.annotations.NullMarked;
