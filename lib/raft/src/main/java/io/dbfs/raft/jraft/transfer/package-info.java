/**
 * Transfers of Raft snapshots between replicas. The messages are JRaft's own, so the peer may run an earlier release.
 * Unlike JRaft's copier, a download keeps what it has received when it is interrupted.
 */
@NullMarked
package io.dbfs.raft.jraft.transfer;

import org.jspecify.annotations.NullMarked;
