/** Follows the change logs of groups. */
@NullMarked
package io.dbfs.rpc.changes;

import org.jspecify.annotations.NullMarked;
