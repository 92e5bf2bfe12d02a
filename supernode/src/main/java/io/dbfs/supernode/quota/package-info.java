/**
 * This package serves quotas and usage from the replicated limits and the local usage index. Start with
 * {@link QuotasService}.
 */
@NullMarked
package io.dbfs.supernode.quota;

import org.jspecify.annotations.NullMarked;
