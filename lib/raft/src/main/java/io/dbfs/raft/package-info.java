/**
 * The parts that the supernode and the clusters share around a Raft group: replies, the change log service and
 * maintenance. Start with {@link Replies}, which maps failures to refusals, and {@link DurableKvStore}, the contract of
 * a replica's stored state.
 */
@NullMarked
package io.dbfs.raft;

import org.jspecify.annotations.NullMarked;
