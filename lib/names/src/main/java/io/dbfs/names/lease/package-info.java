/**
 * This package implements directory leases without I/O: callers supply the time and exchange the messages. Start with
 * {@link LeaseHolder}, which runs in a mount. {@link LeaseRecalls} is its counterpart on the supernode's leader.
 */
@NullMarked
package io.dbfs.names.lease;

import org.jspecify.annotations.NullMarked;
