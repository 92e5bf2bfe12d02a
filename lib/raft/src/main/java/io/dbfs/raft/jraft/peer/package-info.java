/** The transport between replicas: JRaft's requests over the wire protocol, and which replicas may vote. */
@NullMarked
package io.dbfs.raft.jraft.peer;

import org.jspecify.annotations.NullMarked;
