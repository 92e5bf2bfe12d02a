/** The client that finds and follows the leader of a group. */
@NullMarked
package io.dbfs.rpc.leader;

import org.jspecify.annotations.NullMarked;
