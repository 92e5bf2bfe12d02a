/**
 * This package manages the members of a cluster: their health, their removal, and the choice of voters. Start with
 * {@link NodeMonitor}, which tracks heartbeats, and {@link NodeLifecycle}, which acts on them. {@link ContentsGroup}
 * provides typed access to the cluster's Raft group.
 */
@NullMarked
package io.dbfs.cluster.member;

import org.jspecify.annotations.NullMarked;
