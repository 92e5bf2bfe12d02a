/** Typed access to the cluster's Raft group: commands, replies, and the leader's settings. */
@NullMarked
package io.dbfs.cluster.member;

import org.jspecify.annotations.NullMarked;
