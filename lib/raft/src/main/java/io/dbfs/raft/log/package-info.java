/**
 * A replicated log in recycled segment files of equal size: a batch becomes durable by one direct write into allocated blocks.
 */
@NullMarked
package io.dbfs.raft.log;

import org.jspecify.annotations.NullMarked;
