/** Records in shared memory that outlive a mount's daemon, so that a successor can continue its work. */
@NullMarked
package io.dbfs.common.takeover;

import org.jspecify.annotations.NullMarked;
