/** Follows the change logs of groups. */
@NullMarked
package io.dbfs.common.changes;

import org.jspecify.annotations.NullMarked;
