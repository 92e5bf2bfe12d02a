/**
 * This package provides access to the supernode's Raft group and manages its members. Start with
 * {@link SupernodeState}, through which services read and change the state. {@link Membership} adds and removes
 * processes, and {@link Promotion} recovers from a loss of quorum.
 */
@NullMarked
package io.dbfs.supernode.group;

import org.jspecify.annotations.NullMarked;
