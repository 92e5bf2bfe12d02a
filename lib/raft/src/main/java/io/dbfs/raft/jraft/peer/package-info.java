/**
 * The transport between replicas, which carries JRaft's requests over the framed protocol. Start with
 * {@link PeerClient} and {@link PeerService}. {@link VoteGate} keeps a replica that has lost its log out of elections.
 */
@NullMarked
package io.dbfs.raft.jraft.peer;

import org.jspecify.annotations.NullMarked;
