/** Serves quotas and usage from the replicated limits and the local usage index. */
@NullMarked
package io.dbfs.supernode.quota;

import org.jspecify.annotations.NullMarked;
