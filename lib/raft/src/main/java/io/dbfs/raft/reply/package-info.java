/** The replies of servers that belong to a replicated group. */
@NullMarked
package io.dbfs.raft.reply;

import org.jspecify.annotations.NullMarked;
