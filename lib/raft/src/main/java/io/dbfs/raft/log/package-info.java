/**
 * The Raft log in recycled segment files, in which one direct write into allocated blocks makes a batch durable. It
 * does not depend on JRaft. Start with {@link SegmentLog}.
 */
@NullMarked
package io.dbfs.raft.log;

import org.jspecify.annotations.NullMarked;
