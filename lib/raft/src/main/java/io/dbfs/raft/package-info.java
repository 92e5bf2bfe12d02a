/** The durable store of a replica, which supports checkpoints and restores, and the report of damaged storage. */
@NullMarked
package io.dbfs.raft;

import org.jspecify.annotations.NullMarked;
