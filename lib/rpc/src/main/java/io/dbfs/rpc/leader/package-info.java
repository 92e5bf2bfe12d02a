/**
 * Locates the leader of a Raft group, and retries calls across failovers. Start with {@link GroupCalls}.
 * {@link LogFollower} reads the change log of a group from any replica.
 */
@NullMarked
package io.dbfs.rpc.leader;

import org.jspecify.annotations.NullMarked;
