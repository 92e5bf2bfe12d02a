/**
 * Typed access to the supernode's Raft group. Start with {@link io.dbfs.supernode.replica.SupernodeState}, through which
 * the services read the replicated state and propose commands.
 */
@NullMarked
package io.dbfs.supernode.replica;

import org.jspecify.annotations.NullMarked;
